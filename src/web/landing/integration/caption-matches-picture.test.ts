import { expect, it } from 'vitest';
import { createPlayer, DEFAULT_PLAYER_HOOKS } from '../../../app/player/create-player.ts';
import { FakeFrames } from '../../../app/player/player.testkit.ts';
import { LifecycleTracker } from '../../../app/selectors/lifecycle-tracker.ts';
import { sceneColors } from '../../../graphics/scene/theme/scene-colors.ts';
import { createLandingRun } from '../../../scenario/landing-run.ts';
import type { Act } from '../../../sim/aurora/intervention.ts';
import { DEFAULT_APPLICATION } from '../../../sim/aurora/settings/application-config.ts';
import type { ClusterConfig } from '../../../sim/aurora/settings/config.ts';
import { endOfInstant, millis } from '../../../sim/engine/time.ts';
import { spellNumber } from '../../../text/format.ts';
import { type CaptionState, landingCaption } from '../landing-caption.ts';
import { LandingPresenter } from '../landing-presenter.ts';
import type { LandingScreen } from '../landing-screen.ts';
import { deriveLandingState, type LandingState } from '../landing-state.ts';
import { pictureOf as draw } from '../picture.testkit.ts';

const HOSTS = ['A1', 'A2', 'B1', 'B2', 'C1', 'C2'];
const SEEDS = Array.from({ length: 12 }, (_, k) => 114 + k);
const FAILURES = /down|destroyed|partitioned|restarting|recovering/;
const COLORS = sceneColors('light');

/** Renders a state and extracts what the user would see, using only the display list. */
function pictureOf(shown: LandingState | LandingScreen) {
  const { view } = 'moment' in shown ? shown.moment : shown;
  const { items, texts, text, model } = draw(shown);
  const sectors = items.filter((item) => item.id.endsWith('.sector'));
  const stateOf = (id: string): string =>
    FAILURES.exec(text(`${id}.state`).replace(/^epoch \d+: .*/, 'recovering'))?.[0] ?? '';
  const inState = (state: string) => HOSTS.filter((host) => stateOf(host) === state);
  const writerId = model.writerId ?? 'W';
  return {
    text,
    inState,
    allText: texts.map((item) => item.text),
    up: inState('').length,
    acks: Number(text('seat:.count')),
    unit: text('seat:.needed'),
    writer: `${text(`${writerId}.name`)} ${stateOf(writerId)}`.trim(),
    news: [0, 1, 2]
      .map((line) => text(`clients.news-${line}`))
      .join(' ')
      .trim(),
    greenSectors: sectors.filter((item) => 'fill' in item && item.fill === COLORS.ack).length,
    redoPlaces: new Set(
      items
        .filter(({ of }) => view.flights.some(({ id, kind }) => kind === 'redo' && of === `${id}`))
        .map((item) => ('x' in item && 'y' in item ? `${item.x} ${item.y}` : '')),
    ).size,
    builtRows: texts.filter(({ id }) => id.startsWith('inside.built-')).map((item) => item.text),
    highlightedRows: items.filter((item) => /^inside\.built-\d+-tint$/.test(item.id)).length,
    writeMarks: view.flights.filter(
      ({ id, kind }) => ['redo', 'ack'].includes(kind) && items.some(({ of }) => of === `${id}`),
    ),
  };
}

type Picture = ReturnType<typeof pictureOf>;
type Check = (picture: Picture, caption: string) => void;

const nodesLeft: Check = ({ up }, caption) =>
  expect(caption.toLowerCase()).toMatch(new RegExp(`\\b${spellNumber(up)} nodes? (left|are up)`));

const noQuorum: Check = ({ acks, unit, greenSectors, up, news }) => {
  expect(acks).toBeLessThan(4);
  if (/^nodes? up$/.test(unit)) expect(acks).toBe(up);
  // Without a running writer, nothing is counted.
  else if (unit !== '') {
    expect([unit, greenSectors]).toEqual([expect.stringMatching(/^of (4 acks|3 replies)$/), acks]);
    // A committed write must never be drawn with too few acks.
    expect(news).not.toMatch(/^committed/);
  }
};

const stopped: Check = (picture, caption) => {
  nodesLeft(picture, caption);
  noQuorum(picture, caption);
};

const allUp: Check = ({ up }) => expect(up).toBe(6);

function expectNamed(nodes: readonly string[], caption: string): void {
  expect(nodes.length).toBeGreaterThan(0);
  if (nodes.length > 2) expect(caption.toLowerCase()).toContain(spellNumber(nodes.length));
  else for (const node of nodes) expect(caption).toMatch(new RegExp(`${node}|Zone ${node[0]}`));
}

const CHECKS: Record<CaptionState, Check> = {
  healthy: (picture) => expect([picture.up, picture.writer]).toEqual([6, 'Writer']),
  'other-quorum': ({ unit }, caption) =>
    expect(['durable', 'of 6 acks', `of ${/were (\d)/.exec(caption)?.[1]} acks`]).toContain(unit),
  'nodes-down': nodesLeft,
  'bare-quorum': nodesLeft,
  'unsafe-quorum': nodesLeft,
  'zone-down': (picture, caption) => expectNamed(picture.inState('down'), caption),
  'writes-stop': (picture, caption) => {
    stopped(picture, caption);
    expect(caption).toContain('A read quorum (3 of 6)');
  },
  'below-read-quorum': (picture, caption) => {
    nodesLeft(picture, caption);
    expect(picture.up).toBeLessThan(3);
    expect(picture.unit).not.toBe('durable');
    expect(caption).toContain('read quorum of three');
  },
  'writes-wait': ({ up }) => expect(up).toBeGreaterThanOrEqual(4),
  'no-current-node': nodesLeft,
  'only-stale-nodes': ({ up }) => expect(up).toBe(3),
  'all-down': (picture, caption) => {
    expect(picture.up).toBe(0);
    noQuorum(picture, caption);
  },
  partitioned: (picture, caption) => {
    expectNamed(picture.inState('partitioned'), caption);
    expect(caption).toContain(`reach ${spellNumber(picture.up)} node`);
    if (caption.includes('writes stop')) noQuorum(picture, caption);
  },
  restarting: (picture, caption) => expectNamed(picture.inState('restarting'), caption),
  'catching-up': ({ inState }, caption) => {
    for (const node of inState('down')) expect(caption).not.toContain(node);
  },
  'node-back': (picture, caption) => {
    nodesLeft(picture, caption);
    expect(picture.inState('').some((node) => caption.startsWith(node))).toBe(true);
  },
  'writes-resume': ({ up }) => expect(up).toBeGreaterThanOrEqual(4),
  'all-back': allUp,
  reopened: ({ writer }) => expect(writer).toMatch(/^Writer( R1)?$/),
  'replica-back': ({ text }) => expect(text('R1.state')).toMatch(/^$|behind|needs page/),
  'writer-away': ({ writer }, caption) =>
    expect(writer).toBe(caption.includes('partitioned') ? 'Writer partitioned' : 'Writer down'),
  'replica-away': ({ text }, caption) => expect(caption).toContain(`R1 is ${text('R1.state')}`),
  'writer-restarting': ({ writer }) =>
    expect(writer).toMatch(/^(Writer|New writer) (restarting|recovering)$/),
  'recovery-blocked': stopped,
  promoting: ({ writer }) => expect(writer).toMatch(/R1 recovering$/),
  promoted: ({ writer }) => expect(writer).toBe('Writer R1'),
  'commit-lost': ({ writer }) => expect(writer).toBe('Writer R1'),
  'application-failing': ({ up }) => expect(up).toBeGreaterThanOrEqual(4),
};

function openRun(seed: number, config: Partial<ClusterConfig> = {}) {
  const { scenario } = createLandingRun();
  const run = {
    scenario: { ...scenario, config: { ...scenario.config, ...config } },
    seed,
    interventions: [],
  };
  const handle = createPlayer(new FakeFrames(), run, {
    ...DEFAULT_PLAYER_HOOKS,
    reducedMotion: () => true,
  });
  const { player } = handle;
  player.seek(endOfInstant(millis(3)));
  return { handle, player, reader: new LifecycleTracker(player) };
}

/**
 * Each step is an act, or a wait of `ms` milliseconds during which the state is sampled at regular
 * intervals.
 */
type Script = readonly (Act | readonly [ms: number, samples: number])[];

const WRITING_TO_REPLICA = { ...DEFAULT_APPLICATION, writeEndpoint: 'R1', requestsPerSecond: 500 };

const kill = (target: string): Act => ({ op: 'crash', target });
const restart = (target: string): Act => ({ op: 'restore', target });
const partition = (target: string): Act => ({ op: 'isolate', target, on: true });
const reconnect = (target: string): Act => ({ op: 'isolate', target, on: false });

/**
 * Returns the failure scripts for a seed. Each seed fails the nodes in a different order and at
 * different points of a write.
 */
function scriptsFor(seed: number): readonly (readonly [Script, Partial<ClusterConfig>?])[] {
  const nodes = HOSTS.map((_, k) => HOSTS[(seed + k * (seed % 4 < 2 ? 1 : 5)) % 6] ?? '');
  const [first, others] = [nodes.slice(0, 3), nodes.slice(3)];
  const [stale, current] = [nodes.slice(0, 2), nodes.slice(2)];
  const swap = [...others.map(kill), ...first.map(restart)];
  const pause = [1 + (seed % 7) * 0.45, 3] as const;
  const inTurn = (acts: readonly Act[]): Script => acts.flatMap((act) => [act, pause]);
  const quickFailover = {
    detection: {
      ...createLandingRun().scenario.config.detection,
      heartbeatUs: 5_000,
      instanceUs: 20_000,
    },
  };
  return [
    [[pause, ...inTurn(nodes.map(kill))]],
    [inTurn(nodes.slice(0, 4).map(partition))],
    [[...inTurn(first.map(kill)), ...first.flatMap((id): Script => [restart(id), [60, 12]])]],
    [[{ op: 'crash-zone', az: seed % 2 ? 'A' : 'C' }, pause, partition('W'), pause]],
    [[...first.map(kill), kill('W'), pause]],
    [[kill('W'), pause, restart('W'), pause]],
    [[...inTurn([kill('R1'), restart('R1')]), [105, 1]]],
    [[kill('W'), [60, 40], [300, 1]], quickFailover],
    [[{ op: 'partition', from: first, to: ['W'], on: true }, pause]],
    [[{ op: 'partition', from: ['W'], to: first, on: true }, pause]],
    [[[8, 1]], { application: WRITING_TO_REPLICA }],
    [[...stale.map(partition), [8, 1], ...current.map(kill), ...stale.map(reconnect), pause]],
    [
      [pause, ...inTurn(first.map(kill)), [6, 1], ...swap, [90, 2], kill('W'), [120, 4]],
      { ...quickFailover, mutations: ['three-writes'] },
    ],
  ];
}

function* sampleStates(seed: number, script: Script, config?: Partial<ClusterConfig>) {
  const { player, reader: tracker } = openRun(seed, config);
  for (const step of script) {
    if ('op' in step) {
      player.executeAct(step);
      continue;
    }
    const [ms, samples] = step;
    for (let k = 0; k < samples; k++) {
      player.seek(endOfInstant(player.position().timeUs + millis(ms / samples)));
      const landingState = deriveLandingState(player, tracker);
      yield {
        ...landingState,
        interventions: player.run().interventions,
        lostCommitCount: tracker.lostCommitCount(),
      };
    }
  }
}

it('draws a picture that matches the caption in every state of the landing page', () => {
  const reached = new Set<CaptionState>();
  for (const seed of SEEDS)
    for (const [script, config] of scriptsFor(seed))
      for (const landingState of sampleStates(seed, script, config)) {
        const { state, headline, detail } = landingCaption(landingState);
        const picture = pictureOf(landingState);
        reached.add(state);
        if (picture.unit === 'durable')
          expect(picture.acks, headline).toBeGreaterThanOrEqual(
            landingState.quorumStatus.writeQuorum,
          );
        CHECKS[state](picture, `${headline} ${detail}`);
      }
  expect([...reached].sort()).toEqual(Object.keys(CHECKS).sort());
});

const showsRead: Check = ({ writer, text, writeMarks, acks, unit, allText }, caption) => {
  expect([acks, unit]).toEqual([0, '']);
  if (caption.startsWith('Read replica R1')) expect(text('R1.name')).toBe('Read replica R1');
  if (caption.startsWith('The writer')) expect(writer).toBe('Writer');
  expect(writeMarks).toEqual([]);
  const page = /page \d+/.exec(caption)?.[0];
  if (page) expect(allText).toContainEqual(expect.stringContaining(page));
};

const STEP_CHECKS: Record<string, Check> = {
  'In memory': ({ acks, greenSectors, writeMarks, allText }, caption) => {
    expect([acks, greenSectors, writeMarks]).toEqual([0, 0, []]);
    expect(caption).toMatch(/^“hello” is only in/);
    expect(allText.filter((text) => text === 'hello')).toHaveLength(1);
  },
  'Redo sent': ({ acks, writeMarks, allText, redoPlaces }) => {
    expect(redoPlaces).toBeGreaterThanOrEqual(6);
    expect(acks).toBe(0);
    expect(new Set(writeMarks.map(({ kind }) => kind))).toEqual(new Set(['redo']));
    expect(allText).not.toContain('LSN');
  },
  'On disk': ({ allText, unit }) => {
    expect(allText.join()).not.toContain('SCL');
    expect(unit).toBe('of 4 acks');
  },
  Quorum: ({ acks, unit, greenSectors, up, text }, caption) => {
    expect([acks, greenSectors, unit]).toEqual([4, 4, 'of 6 acks']);
    expect(caption).toMatch(/^Four acks/);
    expect(text('marker:vdl.tag-text')).toContain('durable');
    expect(/The last .* later/.exec(caption)?.[0]).toBe(
      [undefined, 'The last ack arrives later', 'The last two acks arrive later'][up - 4],
    );
  },
  Commit: ({ news, unit }) => expect(`${unit}, ${news}`).toMatch(/^of 6 acks, .*committed/),
  Request: showsRead,
  'Old version': (picture, caption) => {
    showsRead(picture, caption);
    expect(picture.builtRows.join()).toContain(/“(.*)”/.exec(caption)?.[1]);
    expect(picture.builtRows.join()).not.toContain('hello');
  },
  'Redo applied': (picture, caption) => {
    showsRead(picture, caption);
    expect(picture.highlightedRows).toBe(1);
    expect(picture.builtRows.join()).toContain('hello');
    expect(caption).toContain('now the row says “hello”');
  },
  'Page returned': showsRead,
  Result: ({ news }, caption) => expect(news).toContain(/“.*”/.exec(caption)?.[0]),
};

it('draws a picture that matches the caption at every step of a write and the following read', async () => {
  const reached = new Set<string>();
  for (const seed of SEEDS) {
    const { handle, player } = openRun(seed);
    for (const host of ['A2', 'C1'].slice(0, seed % 3)) player.executeAct(kill(host));
    const presenter = new LandingPresenter(handle);
    for (let k = 0; k < 10 && presenter.screen().steps?.action !== 'resume'; k++) {
      await presenter.forward();
      const screen = presenter.screen();
      const name = screen.steps?.items.find(({ isCurrent }) => isCurrent)?.label ?? '';
      reached.add(name);
      STEP_CHECKS[name]?.(pictureOf(screen), `${screen.caption.headline} ${screen.caption.detail}`);
    }
  }
  expect([...reached].sort()).toEqual(Object.keys(STEP_CHECKS).sort());
});
