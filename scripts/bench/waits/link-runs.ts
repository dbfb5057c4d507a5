/** The links whose opening is measured. Figures are comparable only while these stay the same. */
import { createHomeRun, HOME_START_POSITION } from '../../../src/scenario/home-run.ts';
import { encodeLink } from '../../../src/scenario/links/link.ts';
import { type Run, withEngine } from '../../../src/scenario/run.ts';
import {
  createTerabyteRun,
  TERABYTE_PRESET,
  TERABYTE_START_POSITION,
} from '../../../src/scenario/terabyte-run.ts';
import type { Act, Intervention } from '../../../src/sim/aurora/intervention.ts';
import { endOfInstant, type Micros, type Position, seconds } from '../../../src/sim/engine/time.ts';

export interface LinkedRun {
  readonly title: string;
  readonly run: Run;
  readonly at: Position;
}

/** Version 1.4.0 must be able to open the links too. */
export const withBaselineEngine = (run: Run): Run => withEngine(run, 10);

const experimentOn =
  (run: Run, start: Position) =>
  (title: string, atSeconds: number, ...acts: Act[]): LinkedRun => ({
    title,
    run: { ...withBaselineEngine(run), interventions: acts.map((act) => ({ at: start, act })) },
    at: { timeUs: seconds(atSeconds), n: 0 },
  });

function withGroups(run: Run, groups: number): Run {
  const config = { ...run.scenario.config, groups, maxGroups: groups };
  return { ...run, scenario: { ...run.scenario, config } };
}

/** The preset has one connection, as the first screen had when these links were chosen. */
const terabyte = { ...createTerabyteRun(), scenario: TERABYTE_PRESET };

const small = experimentOn(createHomeRun(), HOME_START_POSITION);
const large = experimentOn(terabyte, TERABYTE_START_POSITION);
const huge = experimentOn(withGroups(terabyte, 1_000), TERABYTE_START_POSITION);

const kill = (target: string): Act => ({ op: 'crash', target });
const destroy = (target: string): Act => ({ op: 'lose', target });

export const LINKED_RUNS = {
  '1tb-repair': large('1 TB, A11 destroyed', 55, destroy('A11')),
  '1tb-zone': large('1 TB, zone C and A7 killed', 70, { op: 'crash-zone', az: 'C' }, kill('A7')),
  '1tb-failover': large('1 TB, failover', 20, kill('W')),
  '10gb-repair': small('10 GB, A1 destroyed', 55, destroy('A1')),
  '10gb-failover': small('10 GB, failover', 20, kill('W')),
  '10tb-repair': huge('1,000 groups, A11 destroyed', 55, destroy('A11')),
};

/** The largest volume that Aurora MySQL allows, soon after its first write. */
export const LARGEST_VOLUME = experimentOn(withGroups(terabyte, 13_108), TERABYTE_START_POSITION)(
  '13,108 groups',
  0.05,
);

/** “Let Aurora repair it” is offered at this moment. */
export const BEFORE_REPAIR = large('1 TB, B6 killed', 0.2, kill('B6'));

/** Kills three nodes and restarts them, over and over. */
export const killsAndRestarts = (length: number, lengthUs: Micros): Intervention[] =>
  Array.from({ length }, (_, i) => ({
    at: endOfInstant(Math.round((lengthUs * (i + 1)) / (length + 1))),
    act: { op: i % 6 < 3 ? 'crash' : 'restore', target: ['A1', 'B2', 'C1'][i % 3] ?? '' },
  }));

export const sandboxLinkTo = ({ run, at }: LinkedRun): string =>
  `${encodeLink({ run, at, play: false, title: '', ui: {} })}&simple=1`;
