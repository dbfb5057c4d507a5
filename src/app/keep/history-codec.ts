/**
 * Converts run histories to JSON and back. Undo and branches compare scenarios and acts by identity,
 * so each object is stored once, in a table, and is referred to by its index.
 */
import * as v from 'valibot';
import { isRecord } from '../../base/json-values.ts';
import { actSchema } from '../../scenario/act-schema.ts';
import { isActOp } from '../../scenario/acts/acts.ts';
import { DEFAULT_LINK } from '../../scenario/links/link.ts';
import { parseLinkPayload, toLinkPayload } from '../../scenario/links/payload.ts';
import type { LeftOutAct, Run, Scenario } from '../../scenario/run.ts';
import type { Intervention } from '../../sim/aurora/intervention.ts';
import type { HistoryEntry, RunBranch, RunHistory } from '../run/run-history.ts';
import { positionsLeft } from '../run/start-over.ts';

/** Returns the rows of a table, and a function that gives an object's index and adds its row once. */
function createTable<T, Row>(toRow: (item: T) => Row) {
  const [rows, indexes] = [[] as Row[], new Map<T, number>()];
  const indexOf = (item: T): number => {
    if (!indexes.has(item)) indexes.set(item, rows.push(toRow(item)) - 1);
    return indexes.get(item) as number;
  };
  return [rows, indexOf] as const;
}

export function encodeHistories(list: readonly RunHistory[]): object {
  const [scenarios, scenarioIndex] = createTable((scenario: Scenario) =>
    toLinkPayload({ ...DEFAULT_LINK, run: { scenario, seed: 0, interventions: [] } }),
  );
  const [acts, actIndex] = createTable((each: Intervention) => each);
  let previous: readonly Intervention[] = [];
  // A run lists only the acts after those that it shares with the run before it. An undo stack
  // would otherwise grow with the square of its depth.
  const [runs, runIndex] = createTable((run: Run) => {
    const { scenario, seed, interventions, leftOut } = run;
    let shared = 0;
    while (shared < interventions.length && interventions[shared] === previous[shared]) shared++;
    previous = interventions;
    const rest = interventions.slice(shared).map(actIndex);
    const row = { scenario: scenarioIndex(scenario), seed, shared, rest };
    return { ...row, leftOut: leftOut?.map(actIndex), leftAt: positionsLeft.get(run) };
  });
  const [branches, branchIndex] = createTable((branch: RunBranch) => ({
    ...branch,
    run: runIndex(branch.run),
  }));
  const toRow = (entry: HistoryEntry) => [runIndex(entry.run), ...entry.branches.map(branchIndex)];
  const histories = list.map((history) => ({
    past: history.past.map(toRow),
    now: toRow(history),
    future: history.future.map(toRow),
    nextBranchId: history.nextBranchId,
    lockedActs: history.lockedActs,
  }));
  return { scenarios, acts, runs, branches, histories };
}

export const positionSchema = v.object({ timeUs: v.number(), n: v.number() });
const indexes = v.array(v.number());

const tablesSchema = v.object({
  scenarios: v.array(v.unknown()),
  acts: v.array(
    v.looseObject({
      at: positionSchema,
      act: v.lazy((act) =>
        isRecord(act) && isActOp(act['op']) ? actSchema(act['op']) : v.never(),
      ),
    }),
  ),
  runs: v.array(
    v.object({
      scenario: v.number(),
      seed: v.number(),
      shared: v.number(),
      rest: indexes,
      leftOut: v.optional(indexes),
      leftAt: v.optional(positionSchema),
    }),
  ),
  branches: v.array(
    v.object({ id: v.number(), run: v.number(), leftAt: positionSchema, title: v.string() }),
  ),
  histories: v.array(
    v.object({
      past: v.array(indexes),
      now: indexes,
      future: v.array(indexes),
      nextBranchId: v.number(),
      lockedActs: v.number(),
    }),
  ),
});

/** Returns null if a scenario is invalid, or an index has no row. */
function decodeHistories(tables: v.InferOutput<typeof tablesSchema>): RunHistory[] | null {
  let isValid = true;
  const rowsOf =
    <T>(table: readonly (T | null)[]) =>
    (index = -1): T => {
      isValid &&= !!table[index];
      return table[index] as T;
    };
  const scenarioAt = rowsOf(
    tables.scenarios.map((payload) => {
      const parsed = parseLinkPayload(payload);
      return parsed.ok ? { ...parsed.value.run.scenario } : null;
    }),
  );
  const actAt = rowsOf<Intervention>(tables.acts);
  let interventions: readonly Intervention[] = [];
  const runAt = rowsOf(
    tables.runs.map(({ scenario, seed, shared, rest, leftOut, leftAt }) => {
      interventions = [...interventions.slice(0, shared), ...rest.map(actAt)];
      const compared = leftOut && { leftOut: leftOut.map(actAt) as LeftOutAct[] };
      const run: Run = { scenario: scenarioAt(scenario), seed, interventions, ...compared };
      if (leftAt) positionsLeft.set(run, leftAt);
      return run;
    }),
  );
  const branchAt = rowsOf(tables.branches.map((each) => ({ ...each, run: runAt(each.run) })));
  const toEntry = ([run, ...branches]: readonly number[]): HistoryEntry => ({
    run: runAt(run),
    branches: branches.map(branchAt),
  });
  const histories = tables.histories.map(({ past, now, future, ...counts }) => ({
    ...toEntry(now),
    past: past.map(toEntry),
    future: future.map(toEntry),
    ...counts,
  }));
  return isValid ? histories : null;
}

/** Reads the result of `encodeHistories`. */
export const historiesSchema = v.pipe(
  tablesSchema,
  v.transform((tables) => decodeHistories(tables) ?? []),
);
