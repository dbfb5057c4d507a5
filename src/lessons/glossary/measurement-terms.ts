import type { GlossaryEntry } from './entry.ts';

export const MEASUREMENT_TERMS = {
  p50: {
    term: 'Median',
    acronym: 'p50',
    definition:
      'The 50th percentile (p50) of a set of measurements. Half of the commits took this long or less.',
    source: {
      label: 'Amazon CloudWatch statistics definitions',
      url: 'https://docs.aws.amazon.com/AmazonCloudWatch/latest/monitoring/Statistics-definitions.html',
    },
    demoLink: '#ch=s05.pace',
  },
  p99: {
    term: '99th percentile',
    acronym: 'p99',
    definition:
      'The 99th percentile (p99) of a set of measurements. Only 1 commit in 100 took longer than this.',
    source: {
      label: 'Amazon CloudWatch statistics definitions',
      url: 'https://docs.aws.amazon.com/AmazonCloudWatch/latest/monitoring/Statistics-definitions.html',
    },
    demoLink: '#ch=s05.pace',
  },
  invariant: {
    term: 'Invariant',
    definition:
      'A rule that must always hold, such as “an acknowledged commit is never lost.” Redoscope checks its invariants after every event, against an independent copy of the data.',
    source: { label: 'Redoscope’s checker' },
    demoLink: '#ch=s16.evict',
  },
} as const satisfies Readonly<Record<string, GlossaryEntry>>;
