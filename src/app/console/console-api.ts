import type { Run } from '../../scenario/run.ts';
import { type Position, START_POSITION } from '../../sim/engine/time.ts';
import type { FrameReport, FrameStats } from '../clock/frame-stats.ts';
import { nextTask } from '../clock/next-task.ts';
import type { Grain, PlayerState } from '../run/player-interface.ts';
import type { RunPlayer } from '../run/run-player.ts';
import type { CheckerVerdict } from '../selectors/verdict.ts';
import type { LinkSync } from '../url/link-sync.ts';
import {
  parseEventQuery,
  parsePositionArg,
  parseRateArg,
  parseStepArgs,
  unwrapOrThrow,
} from './console-arguments.ts';
import { type EventRow, jsonClone } from './console-events.ts';
import type { InterventionRequest } from './console-runs.ts';
import { queryEvents } from './query-events.ts';

/** `window.redoscope`: the page for scripts, documented in docs/console.md. */
export interface ConsoleApi {
  readonly ready: Promise<void>;
  readonly version: string;
  open(source: unknown): Promise<void>;
  run(): Run;
  time(): number;
  position(): Position;
  seek(at: number | Position): Promise<void>;
  step(grain: Grain, direction: 1 | -1): Promise<void>;
  play(rateUs?: number): Promise<void>;
  pause(): Promise<void>;
  intervene(intervention: unknown): Promise<string>;
  undo(): Promise<boolean>;
  state(): object;
  events(query?: unknown): readonly EventRow[];
  hash(): string;
  url(): string;
  displayList(): readonly unknown[];
  frameStats(): FrameReport;
  violations(): readonly object[];
}

export interface ConsoleApiDeps {
  readonly player: RunPlayer;

  readonly links: Pick<LinkSync, 'currentLink'>;
  readonly stats: FrameStats;
  readonly version: string;
  /** What comes after the first picture is there. */
  readonly loaded: Promise<unknown>;
  verdict(): CheckerVerdict;
}

/** What the page hands over once it has drawn for the first time. */
export interface ConsoleApiHandle {
  readonly api: ConsoleApi;
  /** Supplies what the canvas shows: the stage is made after the console. */
  setDisplayList(list: () => readonly unknown[]): void;
  /** The first picture is drawn: `ready` comes true when everything else is there, too. */
  setReady(): void;
}

function snapshotState({ player, verdict }: ConsoleApiDeps): object {
  const state: PlayerState = player.state();
  const fault = player.fault()?.message ?? null;
  const { invariantCount, upTo, violations } = verdict();
  return jsonClone({
    state,
    position: player.position(),
    shownUs: player.shownUs(),
    edge: player.edge(),
    rateUs: player.rateUs(),
    slowBy: player.slowBy(),
    fault,
    ...player.view(),
    checker: { rules: invariantCount, upTo, broken: violations.length },
  });
}

/** Commands: what they change is current when their promise resolves; bad arguments reject it. */
export function createConsoleCommands({ player }: Pick<ConsoleApiDeps, 'player'>) {
  /** True when nobody asked for something else on the way. */
  const waitUntilSettled = async (): Promise<boolean> => {
    const completed = await player.settled();
    await nextTask();
    return completed;
  };
  return {
    async open(source: unknown): Promise<void> {
      const { parseRunSource } = await import('./console-runs.ts');
      const { run, at } = unwrapOrThrow(parseRunSource(source));
      player.open(run, at ?? START_POSITION);
      await waitUntilSettled();
    },
    async seek(at: number | Position): Promise<void> {
      player.seek(unwrapOrThrow(parsePositionArg(at)));
      await waitUntilSettled();
    },
    async step(grain: Grain, direction: 1 | -1): Promise<void> {
      player.step(...unwrapOrThrow(parseStepArgs(grain, direction)));
      if (await player.settled()) player.finishStep();
      await waitUntilSettled();
    },
    async play(rateUs?: number): Promise<void> {
      if (rateUs !== undefined) player.setRate(unwrapOrThrow(parseRateArg(rateUs)));
      player.play();
      await nextTask();
    },
    async pause(): Promise<void> {
      player.pause();
      await nextTask();
    },
    async intervene(intervention: unknown): Promise<string> {
      const { parseInterventionArg } = await import('./console-runs.ts');
      return executeIntervention(
        player,
        unwrapOrThrow(parseInterventionArg(intervention, player.run())),
      );
    },
    async undo(): Promise<boolean> {
      const undone = player.undo();
      await waitUntilSettled();
      return undone;
    },
  };
}

/** Does an act at its moment, and says what. */
export async function executeIntervention(
  player: RunPlayer,
  { act, at }: InterventionRequest,
): Promise<string> {
  if (at) player.seek(at);
  if (!(await player.settled())) throw new Error(SEEK_INTERRUPTED_MESSAGE);
  const description = player.executeAct(act);
  await player.settled();
  await nextTask();
  return description;
}

const SEEK_INTERRUPTED_MESSAGE =
  'The action was not applied, because another request interrupted the seek to its time.';

/** Questions: answered at once, in plain data that nothing changes afterwards. */
function createConsoleQueries(deps: ConsoleApiDeps) {
  const { player, links, stats, verdict } = deps;
  return {
    run: () => jsonClone(player.run()),
    // Whole, so that `seek` takes it.
    time: () => Math.floor(player.shownUs()),
    position: () => player.position(),
    state: () => snapshotState(deps),
    events: (query?: unknown): readonly EventRow[] => [
      ...queryEvents(player, unwrapOrThrow(parseEventQuery(query))),
    ],
    hash: () => player.hash(),
    url: () => links.currentLink(),
    frameStats: () => stats.report(),
    violations: () => jsonClone(verdict().violations),
  };
}

/** Puts the API where scripts look for it. What stands there already, for those who came early, becomes it. */
export function installConsoleApi(
  target: { redoscope?: ConsoleApi },
  deps: ConsoleApiDeps,
): ConsoleApiHandle {
  let getDisplayList: () => readonly unknown[] = () => [];
  let setReady = (): void => {};
  const firstPaint = new Promise<void>((resolve) => {
    setReady = resolve;
  });
  const api: ConsoleApi = {
    ready: Promise.all([firstPaint, deps.loaded]).then(() => {}),
    version: deps.version,
    ...createConsoleCommands(deps),
    ...createConsoleQueries(deps),
    displayList: () => jsonClone(getDisplayList()),
  };
  target.redoscope = Object.assign(target.redoscope ?? {}, api);
  return {
    api,
    setDisplayList: (supplied) => {
      getDisplayList = supplied;
    },
    setReady: () => setReady(),
  };
}
