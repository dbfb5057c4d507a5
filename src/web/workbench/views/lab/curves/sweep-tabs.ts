import type { SweepExperiment } from '../../../../../analysis/lab/curves/sweep.ts';
import { RECOVERY_EXPERIMENT } from '../../../../../analysis/lab/recovery/recovery-experiment.ts';
import { THROUGHPUT_EXPERIMENT } from '../../../../../analysis/lab/throughput/throughput-experiment.ts';

/** A sweep experiment with its tab title and question. */
export interface SweepTab {
  readonly sweep: SweepExperiment;
  readonly title: string;
  readonly question: string;
}

export const SWEEP_TABS: readonly SweepTab[] = [
  { sweep: RECOVERY_EXPERIMENT, title: 'Recovery', question: 'How long does recovery take?' },
  {
    sweep: THROUGHPUT_EXPERIMENT,
    title: 'Throughput',
    question: 'How much load can one instance handle?',
  },
];

export const SWEEP_SETTING_LABELS: Readonly<Record<string, string>> = {
  nodes: 'Storage nodes',
  load: 'Load',
  connections: 'Connections',
  seeds: 'Seeds',
};

/** Labels for the setting values that are not self-explanatory. */
export const SWEEP_VALUE_LABELS: Readonly<Record<string, string>> = {
  log: 'redo log length',
  volume: 'volume size',
  size: 'instance size',
};
