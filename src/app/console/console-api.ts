/**
 * Implements `window.redoscope`, the API that lets scripts and the developer console control the
 * page.
 *
 * Commands, such as `seek` and `intervene`, return promises that resolve once the change has taken
 * effect. Queries, such as `state` and `events`, return JSON copies synchronously.
 * `console-arguments.ts` validates simple arguments, and the lazily loaded `console-runs.ts`
 * validates runs and acts. `console-events.ts` implements `events()`.
 */

import type { Run } from '../../scenario/run.ts';
import { RunLimitError } from '../../sim/engine/run-limit.ts';
import { type Position, START_POSITION } from '../../sim/engine/time.ts';
import type { FrameReport } from '../clock/frame-stats.ts';
import { nextTask } from '../clock/next-task.ts';
import type { PlayerHandle } from '../player/create-player.ts';
import { isLargeRun, OPENING_STOPPED_MESSAGE, prepareLargeRun } from '../run/large-run.ts';
import type { Grain, RunPlayer } from '../run/run-player.ts';
import type { CheckerVerdict } from '../selectors/verdict.ts';
import type { LinkSync } from '../url/link-sync.ts';
import { CallQueue } from './call-queue.ts';
import {
  parseDestinationArg,
  parseEventQuery,
  parseRateArg,
  parseStepArgs,
  unwrapOrThrow,
} from './console-arguments.ts';
import { type EventRow, jsonClone, queryEvents } from './console-events.ts';
import type { InterventionRequest } from './console-runs.ts';

/** The scripting API at `window.redoscope`, documented in docs/console.md. */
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

export interface ConsoleApiDeps extends Pick<PlayerHandle, 'player' | 'director' | 'stats'> {
  readonly links: Pick<LinkSync, 'currentLink'>;
  readonly version: string;
  /**
   * Resolves when the modules deferred until after the first paint have loaded and the initial seek
   * has finished.
   */
  readonly loaded: Promise<unknown>;
  verdict(): CheckerVerdict;
}

export type ConsoleCommandDeps = Pick<ConsoleApiDeps, 'player' | 'director'>;

export interface ConsoleApiHandle {
  readonly api: ConsoleApi;
  /**
   * Sets the source for `displayList()`. It is supplied late because the canvas is created after
   * the API.
   */
  setDisplayList(list: () => readonly unknown[]): void;
  /**
   * Signals the first paint. `ready` resolves once this has been called and loading has finished.
   */
  setReady(): void;
}

function snapshotState({ player, verdict }: ConsoleApiDeps): object {
  const fault = player.fault()?.message ?? null;
  const { invariantCount, upTo, violations, stopped } = verdict();
  return jsonClone({
    state: player.state(),
    position: player.position(),
    shownUs: player.shownUs(),
    edge: player.edge(),
    rateUs: player.rateUs(),
    slowBy: player.slowBy(),
    fault,
    ...player.view(),
    checker: { rules: invariantCount, upTo, broken: violations.length, stopped },
  });
}

/**
 * Creates the API methods that change state. They apply in the order of their calls. Each promise
 * resolves after the change has taken effect, and rejects on invalid arguments.
 */
export function createConsoleCommands(deps: ConsoleCommandDeps) {
  const { player, director } = deps;
  /** Waits for any seek in progress. Resolves to false if another request interrupted it. */
  const waitUntilSettled = async (): Promise<boolean> => {
    const completed = await player.settled();
    await nextTask();
    return completed;
  };
  const queue = new CallQueue();
  return {
    async open(source: unknown): Promise<void> {
      await queue.prepareAndApply(async () => {
        const { parseRunSource } = await import('./console-runs.ts');
        const { run, at } = unwrapOrThrow(parseRunSource(source));
        if (isLargeRun(run) && !(await prepareLargeRun(run)))
          throw new Error(OPENING_STOPPED_MESSAGE);
        return () => player.open(run, at ?? START_POSITION);
      });
      await waitUntilSettled();
    },
    async seek(at: number | Position): Promise<void> {
      const position = unwrapOrThrow(parseDestinationArg(at));
      await queue.apply(() => director.seek(position));
      await waitUntilSettled();
      throwIfAtLimit(player);
    },
    async step(grain: Grain, direction: 1 | -1): Promise<void> {
      const args = unwrapOrThrow(parseStepArgs(grain, direction));
      await queue.apply(async () => {
        director.step(...args);
        if (await player.settled()) director.arrive();
      });
      await waitUntilSettled();
    },
    async play(rateUs?: number): Promise<void> {
      const rate = rateUs === undefined ? null : unwrapOrThrow(parseRateArg(rateUs));
      await queue.apply(() => {
        if (rate !== null) player.setRate(rate, true);
        director.play();
      });
      await nextTask();
    },
    async pause(): Promise<void> {
      await queue.apply(director.pause);
      await nextTask();
    },
    async intervene(intervention: unknown): Promise<string> {
      const description = await queue.prepareAndApply(async () => {
        const { parseInterventionArg } = await import('./console-runs.ts');
        const request = parseInterventionArg(intervention, player.run(), player.position());
        return () => executeIntervention(deps, unwrapOrThrow(request));
      });
      await nextTask();
      return description;
    },
    async undo(): Promise<boolean> {
      const undone = await queue.apply(() => player.undo());
      await waitUntilSettled();
      return undone;
    },
  };
}

/**
 * Seeks to the intervention's position, if it has one, and applies its act. Returns a description
 * of the act.
 */
export async function executeIntervention(
  { player, director }: ConsoleCommandDeps,
  { act, at }: InterventionRequest,
): Promise<string> {
  if (at) director.seek(at);
  // Waiting without a seek would let a later call move the run before the act.
  const isInterrupted = player.state() === 'seeking' && !(await player.settled());
  if (at) throwIfAtLimit(player);
  if (isInterrupted) throw new Error(SEEK_INTERRUPTED_MESSAGE);
  const description = player.executeAct(act);
  await player.settled();
  return description;
}

function throwIfAtLimit(player: RunPlayer): void {
  const fault = player.fault();
  if (fault instanceof RunLimitError) throw fault;
}

const SEEK_INTERRUPTED_MESSAGE =
  'The action was not applied, because another request interrupted the seek to its time.';

/**
 * Installs the API as `target.redoscope`. An existing placeholder object is extended in place, so
 * references that scripts obtained earlier stay valid.
 */
export function installConsoleApi(
  target: { redoscope?: ConsoleApi },
  deps: ConsoleApiDeps,
): ConsoleApiHandle {
  const { player, links, stats, verdict } = deps;
  let getDisplayList: () => readonly unknown[] = () => [];
  let setReady = (): void => {};
  const firstPaint = new Promise<void>((resolve) => {
    setReady = resolve;
  });
  const api: ConsoleApi = {
    ready: Promise.all([firstPaint, deps.loaded]).then(() => {}),
    version: deps.version,
    ...createConsoleCommands(deps),
    run: () => jsonClone(player.run()),
    // Round down, because `seek` accepts only integers.
    time: () => Math.floor(player.shownUs()),
    position: () => player.position(),
    state: () => snapshotState(deps),
    events: (query) => [...queryEvents(player, unwrapOrThrow(parseEventQuery(query)))],
    hash: () => player.hash(),
    url: () => links.currentLink(),
    frameStats: () => stats.report(),
    violations: () => jsonClone(verdict().violations),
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
