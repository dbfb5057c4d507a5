import { expect, it } from 'vitest';
import { readCount } from '../../../graphics/scene/texts.testkit.ts';
import { sceneColors } from '../../../graphics/scene/theme/scene-colors.ts';
import { createSixCopiesRun } from '../../../scenario/six-copies-run.ts';
import type { Act } from '../../../sim/aurora/intervention.ts';
import { DEFAULT_APPLICATION } from '../../../sim/aurora/settings/application-config.ts';
import type { ClusterConfig } from '../../../sim/aurora/settings/config.ts';
import { endOfInstant, millis } from '../../../sim/engine/time.ts';
import type { Claim } from '../../../text/caption.ts';
import { findRunMismatches } from '../../../web/questions/caption-claims/run-checks.testkit.ts';
import { createPlayer } from '../../player/create-player.ts';
import { FakeFrames } from '../../player/player.testkit.ts';
import { pictureOf as draw } from '../picture.testkit.ts';
import { sandboxCaption } from '../sandbox-caption.ts';
import { SandboxPresenter } from '../sandbox-presenter.ts';
import type { SandboxScreen } from '../sandbox-screen.ts';
import { deriveSandboxState, type SandboxState } from '../sandbox-state.ts';

const HOSTS = ['A1', 'A2', 'B1', 'B2', 'C1', 'C2'];
const SEEDS = Array.from({ length: 12 }, (_, k) => 114 + k);
const FAILURES = /down|destroyed|(?<!partly )partitioned|restarting|recovering/;
const COLORS = sceneColors('light');

/** Renders a state and extracts what the user would see, using only the display list. */
function pictureOf(shown: SandboxState | SandboxScreen) {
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
    unit: readCount(items).replace(/^\d+ /, ''),
    writer: [text(`${writerId}.name`), text(`${writerId}.alias`), stateOf(writerId)]
      .filter(Boolean)
      .join(' '),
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
type Check = (picture: Picture, claim: Claim) => void;

const nodesLeft: Check = ({ up }, { liveSegments }) => expect(liveSegments).toBe(up);

const noQuorum: Check = ({ acks, unit, greenSectors, up, news }) => {
  expect(acks).toBeLessThan(4);
  if (/^nodes? up$/.test(unit)) expect(acks).toBe(up);
  // Without a running writer, nothing is counted.
  else if (unit !== '') {
    expect([unit, greenSectors]).toEqual([
      expect.stringMatching(/^(acks?, needs 4|repl(y|ies), needs 3)$/),
      acks,
    ]);
    // A committed write must never be drawn with too few acks.
    expect(news).not.toMatch(/^committed/);
  }
};

const stopped: Check = (picture, claim) => {
  nodesLeft(picture, claim);
  noQuorum(picture, claim);
};

const allUp: Check = ({ up }) => expect(up).toBe(6);

const hasQuorum: Check = ({ up }) => expect(up).toBeGreaterThanOrEqual(4);
const namedAreUp: Check = ({ inState }, { up = [], gossipSent = {} }) =>
  expect(inState('')).toEqual(expect.arrayContaining([...up, ...Object.values(gossipSent)]));
const isOpen: Check = ({ writer }) => expect(writer).toMatch(/^Writer( was (R1|W))?$/);
const isRecovering: Check = ({ writer }) => expect(writer).toMatch(/R1 recovering$/);

const CHECKS: Readonly<Record<string, Check>> = {
  'cluster.healthy': (picture) => expect([picture.up, picture.writer]).toEqual([6, 'Writer']),
  'cluster.other-quorum': ({ unit }, { writeQuorum }) =>
    expect(unit).toContain(`needs ${writeQuorum}`),
  'cluster.nodes-down': nodesLeft,
  'cluster.bare-quorum': nodesLeft,
  'cluster.unsafe-quorum': nodesLeft,
  'cluster.zone-down': ({ inState }, { zoneDown }) =>
    expect(inState('down')).toEqual([`${zoneDown}1`, `${zoneDown}2`]),
  'cluster.writes-stop': (picture, claim) => {
    stopped(picture, claim);
    expect(claim.readQuorum).toBe(3);
  },
  'cluster.below-read-quorum': (picture, claim) => {
    nodesLeft(picture, claim);
    expect(picture.up).toBeLessThan(3);
    expect(picture.unit).not.toBe('durable');
    expect(claim.readQuorum).toBe(3);
  },
  'cluster.writes-wait': hasQuorum,
  'cluster.links-cut': hasQuorum,
  'cluster.no-current-node': nodesLeft,
  'cluster.only-stale-nodes': ({ up }) => expect(up).toBe(3),
  'cluster.all-down': stopped,
  'cluster.partitioned': (picture, claim) => {
    expect(picture.inState('partitioned')).toEqual(claim.partitioned);
    (claim.canWrite ? nodesLeft : stopped)(picture, claim);
  },
  'cluster.restarting': ({ inState }, { restartingNodes }) =>
    expect(inState('restarting')).toEqual(restartingNodes),
  'cluster.catching-up': namedAreUp,
  'cluster.gossip-sent': namedAreUp,
  'cluster.gap-filled': hasQuorum,
  'cluster.node-back': (picture, claim) => {
    nodesLeft(picture, claim);
    expect(picture.inState('')).toContain(claim.up?.[0]);
  },
  'cluster.writes-resume': hasQuorum,
  'cluster.all-back': allUp,
  'cluster.reopened': isOpen,
  'cluster.replica-back': ({ text }) => expect(text('R1.state')).toMatch(/^$|behind|needs page/),
  'cluster.writer-away': ({ writer }, { partitioned }) =>
    expect(writer).toBe(partitioned ? 'Writer partitioned' : 'Writer down'),
  'failover.target-restart': ({ text }) => expect(text('R1.name')).toMatch(/^R1, restarting/),
  'cluster.replica-away': ({ text }, { down }) =>
    expect(text('R1.state')).toBe(down ? 'down' : 'restarting'),
  'cluster.writer-restarting': ({ writer }) =>
    expect(writer).toMatch(/^(Writer|New writer) (restarting|recovering)$/),
  'cluster.recovery-blocked': stopped,
  'cluster.promoting': isRecovering,
  'cluster.promoted': ({ writer }) => expect(writer).toBe('Writer was R1'),
  'cluster.commit-lost': ({ writer }) => expect(writer).toMatch(/^Writer was R1/),
  'cluster.application-failing': hasQuorum,
};

function openRun(seed: number, config: Partial<ClusterConfig> = {}) {
  const { scenario } = createSixCopiesRun();
  const run = {
    scenario: { ...scenario, config: { ...scenario.config, ...config } },
    seed,
    interventions: [],
  };
  const handle = createPlayer(new FakeFrames(), run, {
    reducedMotion: () => true,
  });
  const { player } = handle;
  player.seek(endOfInstant(millis(3)));
  return { handle, player };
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
      ...createSixCopiesRun().scenario.config.detection,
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
    [[kill('W'), [105, 70], [300, 1]], quickFailover],
    [[{ op: 'partition', from: first, to: ['W'], on: true }, pause]],
    [[{ op: 'partition', from: ['W'], to: first, on: true }, pause]],
    [[[8, 1]], { application: WRITING_TO_REPLICA }],
    [[...stale.map(partition), [8, 1], ...current.map(kill), ...stale.map(reconnect), pause]],
    [
      [pause, ...inTurn(first.map(kill)), [6, 1], ...swap, [90, 2], kill('W'), [180, 4]],
      { ...quickFailover, mutations: ['three-writes'] },
    ],
  ];
}

function* sampleStates(seed: number, script: Script, config?: Partial<ClusterConfig>) {
  const { player } = openRun(seed, config);
  for (const step of script) {
    if ('op' in step) {
      player.executeAct(step);
      continue;
    }
    const [ms, samples] = step;
    for (let k = 0; k < samples; k++) {
      player.seek(endOfInstant(player.position().timeUs + millis(ms / samples)));
      const sandboxState = deriveSandboxState(player);
      yield {
        ...sandboxState,
        run: player.run(),
        interventions: player.run().interventions,
      };
    }
  }
}

it('draws a picture that matches the caption in every state of the sandbox', () => {
  const reached = new Set<string>();
  for (const seed of SEEDS)
    for (const [script, config] of scriptsFor(seed))
      for (const sandboxState of sampleStates(seed, script, config)) {
        const { id, headline, claim } = sandboxCaption(sandboxState);
        const picture = pictureOf(sandboxState);
        reached.add(id);
        if (picture.unit === 'durable')
          expect(picture.acks, headline).toBeGreaterThanOrEqual(
            sandboxState.diagnosis.groups[0]!.writeQuorum,
          );
        expect.soft(findRunMismatches(claim, sandboxState), id).toEqual([]);
        CHECKS[id]?.(picture, claim);
      }
  expect([...reached].sort()).toEqual(Object.keys(CHECKS).sort());
});

const showsRead: Check = ({ text, writeMarks, acks, unit, allText }, claim) => {
  expect([acks, unit]).toEqual([0, '']);
  expect(text('R1.name')).toBe('Read replica R1');
  expect(writeMarks).toEqual([]);
  const page = claim.requestedPage;
  if (page) expect(allText.join(' ')).toContain(`page ${page}`);
};

const STEP_CHECKS: Record<string, Check> = {
  'In memory': ({ acks, greenSectors, writeMarks, allText }, claim) => {
    expect([acks, greenSectors, writeMarks]).toEqual([0, 0, []]);
    expect(claim.writtenValue).toBe('hello');
    expect(allText.filter((text) => text === '“hello”')).toHaveLength(1);
  },
  'Redo sent': ({ acks, writeMarks, allText, redoPlaces }) => {
    expect(redoPlaces).toBeGreaterThanOrEqual(6);
    expect(acks).toBe(0);
    expect(new Set(writeMarks.map(({ kind }) => kind))).toEqual(new Set(['redo']));
    expect(allText).not.toContain('LSN');
  },
  'On disk': ({ allText, unit }) => {
    expect(allText.join()).not.toContain('SCL');
    expect(unit).toContain('needs 4');
  },
  Quorum: ({ acks, unit, greenSectors }, claim) => {
    expect([acks, greenSectors, unit]).toEqual([4, 4, 'acks, needs 4']);
    expect(claim).toMatchObject({ acks: 4, isDurable: true });
  },
  Commit: ({ news }) => expect(news).toContain('committed'),
  Request: showsRead,
  'Old version': (picture, claim) => {
    showsRead(picture, claim);
    expect(picture.builtRows.join()).toContain(claim.showsBuiltValue);
    expect(picture.builtRows.join()).not.toContain('hello');
  },
  'Redo applied': (picture, claim) => {
    showsRead(picture, claim);
    expect(picture.highlightedRows).toBe(1);
    expect(picture.builtRows.join()).toContain('hello');
    expect(claim.showsBuiltValue).toBe('hello');
  },
  'Page returned': showsRead,
  Result: ({ news }, claim) => expect(news).toContain(`“${claim.valueRead}”`),
};

it('draws a picture that matches the caption at every step of a write and the following read', async () => {
  const reached = new Set<string>();
  for (const seed of SEEDS) {
    const { handle, player } = openRun(seed);
    for (const host of ['A2', 'C1'].slice(0, seed % 3)) player.executeAct(kill(host));
    const presenter = new SandboxPresenter(handle);
    for (let k = 0; k < 10 && presenter.screen().steps?.action !== 'resume'; k++) {
      await (presenter.screen().steps?.action === 'crash'
        ? presenter.controls.readBack()
        : presenter.controls.forward());
      const screen = presenter.screen();
      const name = screen.steps?.items.find(({ isCurrent }) => isCurrent)?.label ?? '';
      reached.add(name);
      STEP_CHECKS[name]?.(pictureOf(screen), screen.caption.claim);
    }
  }
  expect([...reached].sort()).toEqual(Object.keys(STEP_CHECKS).sort());
});
