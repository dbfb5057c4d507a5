/**
 * An incident is a failure that operators report, with three fixes to try. It is data: a run, the
 * evidence to offer, and the change that each fix makes to the run. Whether a fix works is not part
 * of that data. `assess` decides it from what the simulation recorded.
 */

import type { OperationsRecord } from '../../analysis/incidents/record.ts';
import type { Run } from '../../scenario/run.ts';
import type { ClusterView } from '../../sim/aurora/view/view.ts';
import type { Statement } from '../../sim/database/statements/statement.ts';
import type { ActorId } from '../../sim/engine/effect.ts';

/** Something that an operator would check. */
export type Evidence =
  | {
      readonly kind: 'query';
      /** A short form of the query, for its button. */
      readonly label: string;
      readonly text: string;
      readonly statement: Statement;
      /** Returns the instances to send the query to. */
      instances(view: ClusterView): readonly ActorId[];
    }
  | { readonly kind: 'rds-events' }
  | { readonly kind: 'cloudwatch'; readonly metrics: readonly string[] }
  /** The application's connections and its errors. */
  | { readonly kind: 'application-log' };

/** A setting to paste into real code. */
export interface CodeSample {
  /** The language and driver, or the tool, such as "Go · go-sql-driver/mysql". */
  readonly tool: string;
  readonly code: string;
  /** What to know before using the code. */
  readonly note?: string;
  /** The URL of the documentation or source file that the sample was checked against. */
  readonly source: string;
  /** The driver and version with which `node scripts/drivers/run.ts` ran this exact code, if it does. */
  readonly runWith?: string;
}

export interface Fix {
  /** Identifies the fix in links and in the code samples. */
  readonly id: string;
  readonly label: string;
  /** Labels the fix's result, which has less space than its button. */
  readonly shortLabel: string;
  /** Returns the same failure, with the same seed, with this fix in place. */
  apply(run: Run): Run;
  /** Whether this fix usually resolves the incident. */
  readonly resolves: boolean;
  /** Says why. It is shown only if the run's outcome agrees and the user has added no fault. */
  readonly explanation: string;
}

/** The result of one complete run of an incident. */
export interface Outcome {
  readonly isResolved: boolean;
  /** A few words, such as "Recovered in 28 s". */
  readonly label: string;
  readonly headline: string;
  /** A supporting fact from the run, such as the error that the requests received. */
  readonly detail: string;
  /** The requests that wrote twice, and the rows of the first. The plot would count them as successes. */
  readonly finding?: {
    readonly startSeconds: readonly number[];
    readonly item: string;
    readonly keys: readonly string[];
  };
}

export interface Incident {
  /** The run without a fix. It ends at `run.scenario.lengthUs`. */
  readonly run: Run;
  /** What each attempt's strip plots: the requests by outcome, or a metric with a line per source. */
  readonly plot: { readonly kind: 'requests' } | { readonly kind: 'metric'; readonly name: string };
  /** Describes the cluster and the application before anything goes wrong. */
  readonly setting: string;
  readonly evidence: readonly Evidence[];
  readonly fixes: readonly [Fix, Fix, Fix];
  /** Computes the outcome of `run`, which may include a fix and the user's own faults. */
  assess(record: OperationsRecord, run: Run): Outcome;
}
