/**
 * The CloudWatch metrics that a run provides (AWS documentation: Amazon CloudWatch metrics for Amazon
 * Aurora). CloudWatch publishes one value a minute, whereas these have one for each simulated second.
 */
export interface MetricDefinition {
  /** The unit as it follows a number, or an empty string for a count. */
  readonly unit: 'ms' | '/s' | '%' | 's' | 'bytes' | '';
  readonly meaning: string;
}

export const CLOUDWATCH_METRICS = {
  CPUUtilization: { unit: '%', meaning: 'The share of vCPU time that statements used.' },
  DatabaseConnections: { unit: '', meaning: 'The number of clients connected to the instance.' },
  Queries: { unit: '/s', meaning: 'The rate of statements of any kind.' },
  CommitThroughput: { unit: '/s', meaning: 'The rate of commits that changed data.' },
  CommitLatency: { unit: 'ms', meaning: 'The mean time that a commit waited for a write quorum.' },
  DMLThroughput: { unit: '/s', meaning: 'The rate of successful inserts, updates and deletes.' },
  DMLLatency: { unit: 'ms', meaning: 'The mean duration of inserts, updates and deletes.' },
  SelectThroughput: { unit: '/s', meaning: 'The rate of successful queries of tables.' },
  SelectLatency: { unit: 'ms', meaning: 'The mean duration of queries of tables.' },
  AuroraReplicaLag: { unit: 'ms', meaning: 'How far the replica is behind the writer.' },
  AuroraReplicaLagMaximum: { unit: 'ms', meaning: 'The highest lag among the writer’s replicas.' },
  AuroraReplicaLagMinimum: { unit: 'ms', meaning: 'The lowest lag among the writer’s replicas.' },
  BufferCacheHitRatio: { unit: '%', meaning: 'The share of page requests that the cache served.' },
  EngineUptime: { unit: 's', meaning: 'The time since the engine restarted, or the run began.' },
  RollbackSegmentHistoryListLength: {
    unit: '',
    meaning: 'The number of committed transactions whose undo cannot be purged yet.',
  },
  Deadlocks: { unit: '/s', meaning: 'The rate of deadlocks.' },
  BlockedTransactions: { unit: '/s', meaning: 'The transactions that waited for a row lock.' },
  VolumeReadIOPs: { unit: '', meaning: 'The billed read I/Os of the last five minutes.' },
  VolumeWriteIOPs: { unit: '', meaning: 'The billed write I/Os of the last five minutes.' },
  VolumeBytesUsed: { unit: 'bytes', meaning: 'The billed storage, at a nominal segment size.' },
} as const satisfies Readonly<Record<string, MetricDefinition>>;

export type MetricName = keyof typeof CLOUDWATCH_METRICS;
