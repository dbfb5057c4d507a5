/** Plants marked values wherever SQL can hold one, and searches every export of text for them. */

import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, assert, beforeAll, describe, expect, it } from 'vitest';
import { createPausedTestApp } from '../../app/app.testkit.ts';
import type { AppServices } from '../../app/app.ts';
import { loadDetails } from '../../app/sandbox/details/load-details.ts';
import { stepThroughStatement } from '../../app/sql-console/statement-steps.ts';
import { estimateTextWidth } from '../../graphics/scene/measure.testkit.ts';
import { parseCommandLine } from '../../node/cli/arguments.ts';
import { executeCompareCommand } from '../../node/cli/compare.ts';
import { executeExportCommand } from '../../node/cli/export.ts';
import { executeRunCommand } from '../../node/cli/run.ts';
import { executeSequenceCommand } from '../../node/cli/sequence.ts';
import { serializeScenarioFile } from '../../scenario/files/file.ts';
import { listUserData } from '../../scenario/files/user-data.ts';
import { createHomeRun } from '../../scenario/home-run.ts';
import type { Run } from '../../scenario/run.ts';
import type { AuroraEvent } from '../../sim/aurora/aurora-event.ts';
import { endOfInstant, millis } from '../../sim/engine/time.ts';
import { parseSql } from '../../sql/parse-sql.ts';
import { buildCommitsTable } from '../../web/share/export/commits-table.ts';
import { buildCostTable } from '../../web/share/export/cost-table.ts';
import { eventsBetween } from '../../web/share/export/events-between.ts';
import { buildEventsTable } from '../../web/share/export/events-table.ts';
import { exportSequenceDiagram } from '../../web/share/export/sequence-export.ts';
import { toCsv, toJson } from '../../web/share/export/table-formats.ts';
import { buildTraceFile } from '../../web/share/export/trace-file.ts';
import { createOffscreenPlayer } from '../../web/share/video/offscreen-player.ts';
import { currentViewOptions } from '../../web/share/video/screen-video.ts';
import { VIDEO_SIZES } from '../../web/share/video/video-options.ts';
import { VideoRenderer, type VideoSpec } from '../../web/share/video/video-renderer.ts';
import { listVideoSteps } from '../../web/share/video/video-steps.ts';
import { dropFile } from '../../web/workbench/sql-console/import.testkit.ts';

const MARKERS = /zq_\w+|7654321/g;
const LINK = 'https://example.test/';

const PEOPLE = Array.from({ length: 16 }, (_, i) => `${i + 1},zq_import${i}@example.com`);

/** Each statement with its session and endpoint, if those are not session 111 on the writer. */
const SCRIPT: readonly (readonly [sql: string, session?: number, endpoint?: string])[] = [
  [
    `CREATE TABLE shop.t (k VARCHAR(20) PRIMARY KEY, v VARCHAR(20) DEFAULT 'zq_default', n INT, CHECK (v <> 'zq_check')) COMMENT 'zq_comment'`,
  ],
  [`ALTER TABLE shop.t ADD COLUMN w VARCHAR(20) DEFAULT 'zq_added'`],
  [`INSERT INTO shop.t (k, v, n) VALUES ('zq_key1', 'zq_a”b', 7654321), ('zq_key2', 'zq_b', 2)`],
  [`INSERT INTO shop.t (k) VALUES ('zq_key1')`],
  [`INSERT INTO shop.t (k, v) VALUES ('zq_key3', 'zq_check')`],
  [`INSERT INTO shop.t (k, n) VALUES ('zq_key3', 'zq_number')`],
  [`REPLACE INTO shop.t (k) VALUES ('zq_key4'); DELETE FROM shop.t WHERE k = 'zq_key4'`],
  [`UPDATE shop.t SET v = 'zq_”zq_set' WHERE k = 'zq_key1' -- zq_remark`],
  [`SELECT v FROM shop.t WHERE k = 'zq_key1'`, 113, 'R1'],
  [`SELECT 'zq_constant'`],
  [`EXPLAIN SELECT * FROM shop.t WHERE k LIKE 'zq_like%'`],
  [`SHOW VARIABLES LIKE 'zq_variable'`],
  [`INSERT INTO shop.t (k) VALUES ('zq_refused')`, 113, 'R1'],
  [`SET aurora_replica_read_consistency = 'session'`, 113, 'R1'],
  [`INSERT INTO shop.t (k) VALUES ('zq_key2')`, 113, 'R1'],
  [`BEGIN; UPDATE shop.t SET n = 1 WHERE k = 'zq_key1'`],
  [`BEGIN; UPDATE shop.t SET n = 1 WHERE k = 'zq_key2'`, 112],
  [`UPDATE shop.t SET n = 2 WHERE k = 'zq_key2'`],
  [`UPDATE shop.t SET n = 2 WHERE k = 'zq_key1'`, 112],
];

async function sqlAct(text: string, session = 111, endpoint = 'W') {
  const statements = await parseSql(text);
  assert(statements.ok, text);
  return { op: 'sql', session, endpoint, statements: statements.value, text } as const;
}

const markersIn = (content: unknown): readonly string[] => {
  const text =
    content instanceof Uint8Array ? Buffer.from(content).toString() : JSON.stringify(content);
  return [...new Set(text.replace(/#v1\.[\w.-]+/g, '').match(MARKERS))];
};

const folder = mkdtempSync(join(tmpdir(), 'redoscope-'));
afterAll(() => rmSync(folder, { recursive: true }));

let app: AppServices;
let events: readonly AuroraEvent[];

beforeAll(async () => {
  ({ app } = await createPausedTestApp());
  const { player } = app;
  const home = createHomeRun();
  const { config } = home.scenario;
  const workload = { ...config.workload, on: false };
  player.open({ ...home, scenario: { ...home.scenario, config: { ...config, workload } } });
  await dropFile(app, 'people.csv', ['id,email', ...PEOPLE].join('\n'));
  for (const line of SCRIPT) {
    player.intervene(await sqlAct(...line));
    player.seek(endOfInstant(player.position().timeUs + millis(8)));
    await player.settled();
  }
  player.setLoop({ fromUs: 0, toUs: player.position().timeUs });
  events = [...eventsBetween(player, 1, player.count())];
}, 120_000);

it('plants a value in every kind of note and message that has text', () => {
  const marked = events.flatMap(({ envelope, notes }) =>
    [envelope.message, ...notes].filter((each) => markersIn(each).length > 0),
  );
  expect([...new Set(marked.map(({ type }) => type))]).toEqual(
    expect.arrayContaining([
      ...['QUERY', 'REPLY', 'FORWARD', 'FORWARDED', 'statement', 'statement-failed'],
      ...['lock-wait', 'deadlock', 'record-applied'],
    ]),
  );
});

/** Returns the captions that a video would start with at each event. */
async function captionsAt(
  moments: readonly Partial<VideoSpec>[],
  hasLink: boolean,
): Promise<readonly string[]> {
  const offscreen = createOffscreenPlayer(app.player);
  const captions = [];
  for (const moment of moments) {
    const spec: VideoSpec = {
      ...currentViewOptions(app),
      ...{ size: VIDEO_SIZES[0]!, theme: 'light', burnInCaptions: true, hasLink },
      ...{ fromUs: 0, toUs: 0, rateUs: 1_000, hidesTools: false, ...moment },
    };
    const surface = { measure: estimateTextWidth, paint: () => {} };
    captions.push(...(await new VideoRenderer(offscreen, spec, surface).cues()));
  }
  return captions.map(({ text }) => text);
}

const markedMoments = () =>
  events
    .filter(({ notes }) => markersIn(notes).length > 0)
    .map(({ timeUs }) => ({ fromUs: timeUs, toUs: timeUs }));

function runCommand(line: string, hasLink: boolean, run: Run = app.player.run()) {
  const file = join(folder, 'run.json');
  writeFileSync(file, serializeScenarioFile(run));
  const argv = line.replace('END', `${app.player.position().timeUs / 1_000}ms`).split(' ');
  const parsed = parseCommandLine([...argv, file, ...(hasLink ? ['--include-link'] : [])]);
  assert(parsed.ok);
  const command = parsed.value;
  const output =
    (command.name === 'export' && executeExportCommand(command)) ||
    (command.name === 'sequence' && executeSequenceCommand(command)) ||
    (command.name === 'compare' && executeCompareCommand(command)) ||
    (command.name === 'run' && executeRunCommand(command));
  assert(output !== false && output.ok);
  return 'file' in output.value ? output.value.file : output.value;
}

const linkIf = (hasLink: boolean) => (hasLink ? LINK : null);

const EXPORTS: Readonly<Record<string, (hasLink: boolean) => unknown>> = {
  'events as CSV': async (hasLink) => toCsv(await buildEventsTable(app.player, linkIf(hasLink))),
  'events as JSON': async (hasLink) => toJson(await buildEventsTable(app.player, linkIf(hasLink))),
  Mermaid: (hasLink) => exportSequenceDiagram({ ...app, link: linkIf(hasLink) }).text,
  Perfetto: async (hasLink) =>
    (await buildTraceFile(app.player, linkIf(hasLink), 'perfetto'))?.content,
  ShiViz: async (hasLink) => (await buildTraceFile(app.player, linkIf(hasLink), 'shiviz'))?.content,
  subtitles: (hasLink) => captionsAt(markedMoments(), hasLink),
  'the command for Mermaid': (hasLink) => runCommand('sequence --from 0ms --to END', hasLink),
  'the command for Perfetto': (hasLink) => runCommand('export --as perfetto --to END', hasLink),
  'the command for ShiViz': (hasLink) => runCommand('export --as shiviz --to END', hasLink),
};

describe.each(Object.entries(EXPORTS))('%s', (_, build) => {
  it('names a statement, but none of the values', async () => {
    const content = await build(false);
    expect(markersIn(content)).toEqual([]);
    const text = content instanceof Uint8Array ? Buffer.from(content).toString() : content;
    expect(JSON.stringify(text)).toMatch(/INSERT INTO people \(8 rows\).*UPDATE t\b/);
  });

  it('has the values beside the link', async () => {
    expect(markersIn(await build(true))).toEqual(
      expect.arrayContaining(['zq_import8', 'zq_key1', 'zq_key2']),
    );
  });
});

it('calls the user "You" in subtitles', async () => {
  const captions = await captionsAt(markedMoments(), false);
  expect(captions).toContain('You to Writer: INSERT INTO people (8 rows)');
  expect(captions.join()).not.toMatch(/you\d/);
});

it('keeps the values out of the reports that have only figures', () => {
  expect(
    markersIn([
      buildCommitsTable(app.player, LINK, null),
      buildCostTable(app.player, LINK, {}),
      runCommand('compare --until END', false),
      runCommand('run --until END', false),
    ]),
  ).toEqual([]);
});

it('quotes the rows of a violation only with --include-link', async () => {
  const { scenario, seed, interventions } = app.player.run();
  const config = { ...scenario.config, mutations: ['snapshot-per-select'] as const };
  const read = `SELECT * FROM people.people WHERE id = 1`;
  const acts = [
    await sqlAct(`BEGIN; ${read}`, 114, 'R1'),
    await sqlAct(`UPDATE people.people SET email = 'zq_later' WHERE id = 1`, 115),
    await sqlAct(read, 114, 'R1'),
  ];
  const endUs = app.player.position().timeUs;
  const added = acts.map((act, i) => ({ at: endOfInstant(endUs + millis(10 * i)), act }));
  const run = {
    scenario: { ...scenario, config },
    seed,
    interventions: [...interventions, ...added],
  };
  const line = `run --until ${endUs / 1_000 + 50}ms`;
  expect(markersIn(runCommand(line, true, run))).toContain('zq_later');
  const output = runCommand(line, false, run);
  expect(markersIn(output)).toEqual([]);
  expect(output).toMatchObject({ remarks: [expect.stringContaining('--include-link')] });
});

it('counts the rows of a file once, however often it is read again', async () => {
  const other = await createPausedTestApp();
  const rows = Array.from({ length: 40 }, (_, i) => `${i + 1},0${(i % 9) + 1}/02/2024`);
  const report = await dropFile(other.app, 'days.csv', ['id,day', ...rows].join('\n'));
  const { id, alternatives } = report!.choices[0]!;
  await report!.importAgain({ [id]: alternatives[0]!.value });
  expect(listUserData([other.app.player.run()])[0]).toBe('40 imported rows');
  await dropFile(other.app, 'more.csv', ['id,day', ...rows].join('\n'));
  expect(listUserData([other.app.player.run()])[0]).toBe('80 imported rows');
});

// Stepping moves the playhead, so this comes last.
it('leaves the values out of the subtitles of a statement’s steps', async () => {
  const { player, playing } = app;
  await loadDetails();
  player.setLoop(null);
  const intervention = player
    .run()
    .interventions.find(({ act }) => act.op === 'sql' && act.text.startsWith('SELECT v'));
  stepThroughStatement({ ...app, ...playing }, intervention!);
  await player.settled();
  const selection = playing.stepSelection.getState()!;
  const steps = await listVideoSteps(createOffscreenPlayer(player), {
    selection,
    at: player.position(),
  });
  const video = [{ steps: steps.slice(-1), hidesTools: true }];
  expect(await captionsAt(video, true)).toEqual(['You read “zq_”zq_set”.']);
  expect(await captionsAt(video, false)).toEqual(['You read “…”.']);
});
