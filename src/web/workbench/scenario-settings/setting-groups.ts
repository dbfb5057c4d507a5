import { volumeLimitsText } from '../../../sim/aurora/settings/volume-limits.ts';
import { MIN_CACHE_PAGES } from '../../../sim/database/database.ts';
import {
  type ChoiceSetting,
  configField,
  GIGABYTES,
  MILLISECONDS,
  numberSetting,
  PERMILLE_AS_PERCENT,
  PPM_AS_PERCENT,
  type SettingGroup,
  toggleSetting,
} from './setting-definitions.ts';

const DAY_US = 86_400_000_000;

const quorumModel: ChoiceSetting = {
  kind: 'choice',
  ...configField<string>('quorumModel'),
  label: 'Write quorum',
  description:
    'The number of copies that must acknowledge a write. Every read quorum overlaps every write quorum.',
  options: [
    {
      value: '4/6',
      label: '4 of 6',
      description: 'Aurora’s design. Data survives the loss of an AZ plus one more copy.',
    },
    { value: '3/4', label: '3 of 4', description: 'Aurora’s fallback during a long AZ outage.' },
    {
      value: '2/3',
      label: '2 of 3',
      description: 'One copy per AZ. Losing an AZ plus one more copy can lose data.',
    },
    {
      value: '6/6',
      label: '6 of 6',
      description: 'Every copy must acknowledge, so one slow or failed copy stalls all writes.',
    },
    {
      value: 'full-tail',
      label: 'Full and tail',
      description:
        'Three full segments store pages, and three tail segments store only the log. A write needs any 4 of the 6, or all 3 full segments.',
    },
  ],
};

const placement: ChoiceSetting = {
  kind: 'choice',
  id: 'placement',
  read: (config) => config.placement ?? 'paired',
  write: (config, value) => ({ ...config, placement: value === 'scattered' ? value : 'paired' }),
  label: 'Placement of copies',
  description: 'Which two storage nodes in each AZ hold a protection group’s copies.',
  options: [
    {
      value: 'paired',
      label: 'In pairs',
      description: 'Groups take the nodes in order, so many groups share the same six.',
    },
    {
      value: 'scattered',
      label: 'Scattered',
      description:
        'The nodes are shuffled, so many nodes share the repair of one. More combinations of three failures then stop some group.',
    },
  ],
};

const pgclRule: ChoiceSetting = {
  kind: 'choice',
  ...configField<string>('pgclRule'),
  label: 'Protection group complete LSN (PGCL)',
  description: 'How the writer computes the LSN up to which a protection group is durable.',
  options: [
    {
      value: 'scl',
      label: 'From each copy’s complete LSN (SCL)',
      description: 'This is the definition in the 2018 paper.',
    },
    {
      value: 'perRecord',
      label: 'By counting each record’s acknowledgments',
      description: 'This is how Figure 3 of the 2018 paper shows it.',
    },
  ],
};

const workloadSource: ChoiceSetting = {
  kind: 'choice',
  ...configField<string>('source'),
  label: 'Workload type',
  description: 'What the built-in workload sends.',
  options: [
    {
      value: 'sql',
      label: 'SQL statements',
      description: 'Statements run through the full database engine, including pages and locks.',
    },
    {
      value: 'records',
      label: 'Redo records only',
      description: 'Each transaction is a single redo record, so the run measures only storage.',
    },
  ],
};

/** Every cluster setting except the tables and protocol mutations, grouped by topic. */
export const SETTING_GROUPS: readonly SettingGroup[] = [
  {
    title: 'Durability',
    settings: [
      quorumModel,
      pgclRule,
      numberSetting('allocationLimit', [20, 10_000_000], {
        label: 'LSN allocation limit',
        description: 'How many LSNs the writer can allocate beyond the VDL before it must wait.',
      }),
    ],
  },
  {
    title: 'Instances and storage nodes',
    settings: [
      numberSetting('replicas', [0, 15], {
        label: 'Read replicas',
        description: 'Replicas apply the writer’s redo stream. Commits never wait for them.',
      }),
      numberSetting('vcpus', [1, 128], {
        label: 'vCPUs per instance',
        description:
          'Statements queue when all vCPUs are busy. An r3.large has 2, and an r3.8xlarge has 32.',
      }),
      numberSetting('hostsPerZone', [2, 100], {
        label: 'Storage nodes per AZ',
        description: 'With spare nodes, a lost copy can be rebuilt on another node.',
      }),
      placement,
      numberSetting('cachePages', [MIN_CACHE_PAGES, 4_096], {
        label: 'Buffer cache pages per instance',
        description: 'Pages that are not cached are read from storage.',
      }),
      numberSetting('replicaEvictsAfterUs', [0, 600_000_000], {
        label: 'Replica evicts a page after',
        description:
          'Stands in for other queries that compete for the cache. At 0, only a full cache evicts.',
        unit: MILLISECONDS,
      }),
      toggleSetting('replicasStartCold', {
        label: 'Replicas start cold',
        description: 'They start with no rows cached, so their first reads go to storage.',
      }),
      numberSetting('builtPages', [1, 1_024], {
        label: 'Materialized pages per copy',
        description: 'Other pages are reconstructed from the redo log on demand.',
      }),
    ],
  },
  {
    title: 'Volume and growth',
    settings: [
      numberSetting('groups', [1, 13_108], {
        label: 'Initial protection groups',
        description: 'Each group stores six copies of a 10 GB part of the volume.',
      }),
      numberSetting('pagesPerGroup', [8, 31], {
        label: 'Pages per protection group',
        description: 'This is kept small so that you can watch a group fill up.',
      }),
      numberSetting('undoEntries', [32, 1_024], {
        label: 'Entries per undo page',
        description:
          'A protection group starts with three undo pages and adds more while purge is blocked. Before simulator engine version 7, writes wait instead.',
      }),
      numberSetting('maxGroups', [1, 26_215], {
        label: 'Max protection groups',
        description: `A full volume adds groups up to this limit, and then rejects writes. Aurora’s published limits: ${volumeLimitsText()}.`,
      }),
      numberSetting('segmentBytes', [1_000, 1_000_000_000_000], {
        label: 'Size of a copy (segment)',
        description:
          'The amount of data that a repair copies, regardless of how many pages are simulated.',
        unit: GIGABYTES,
      }),
      numberSetting('copyMbps', [1, 1_000_000], {
        label: 'Repair bandwidth',
        description: 'At 10,000 Mbit/s, rebuilding a 10 GB copy takes 8 seconds.',
        unit: { unit: 'Mbit/s', per: 1, digits: 0 },
      }),
    ],
  },
  {
    title: 'Network and disks',
    settings: [
      numberSetting('latencyPermille', [1, 100_000], {
        label: 'Latency',
        description: 'Scales all network and disk latencies. 100% is normal.',
        unit: PERMILLE_AS_PERCENT,
      }),
      numberSetting('lossPpm', [0, 1_000_000], {
        label: 'Message loss',
        description: 'The probability that a message to or from a copy is dropped.',
        unit: PPM_AS_PERCENT,
      }),
      numberSetting('duplicatePpm', [0, 1_000_000], {
        label: 'Message duplication',
        description: 'The probability that a message is delivered twice.',
        unit: PPM_AS_PERCENT,
      }),
      numberSetting('tailPpm', [0, 1_000_000], {
        label: 'Slow disk operations',
        description: 'The share of disk writes and page reads that are latency outliers.',
        unit: PPM_AS_PERCENT,
      }),
      numberSetting('tailUs', [0, 1_000_000], {
        label: 'Slow disk delay',
        description: 'The extra time that each slow disk operation takes.',
        unit: MILLISECONDS,
      }),
    ],
  },
  {
    title: 'Failure detection',
    settings: [
      toggleSetting('detection.on', {
        label: 'Detect failures automatically',
        description: 'When this is off, repair and failover happen only when you start them.',
      }),
      numberSetting('detection.heartbeatUs', [1_000, 60_000_000], {
        label: 'Heartbeat interval',
        description: 'How often each instance sends a heartbeat to the control plane.',
        unit: MILLISECONDS,
      }),
      numberSetting('detection.instanceUs', [2_000, 600_000_000], {
        label: 'Instance timeout',
        description: 'An instance is considered failed after this long without a heartbeat.',
        unit: MILLISECONDS,
      }),
      numberSetting('detection.segmentUs', [1_000, 600_000_000], {
        label: 'Storage timeout',
        description:
          'A copy is suspected of failure after leaving a write unacknowledged for this long. The value is our choice, not a figure from AWS.',
        unit: MILLISECONDS,
      }),
      toggleSetting('detection.checksNodes', {
        label: 'Check every storage node',
        description:
          'A node that is silent for the storage timeout has all of its copies replaced, even those that get no writes.',
      }),
      numberSetting('repairRoundUs', [2_000, 10_000_000], {
        label: 'Repair retry interval',
        description: 'After five attempts with no reply, the repair tries another storage node.',
        unit: MILLISECONDS,
      }),
      numberSetting('detection.endpointUs', [1_000, 600_000_000], {
        label: 'Endpoint DNS TTL',
        description:
          'How long clients cache the writer’s address before resolving the cluster endpoint again.',
        unit: MILLISECONDS,
      }),
      numberSetting('replicaBehindUs', [1_000, DAY_US], {
        label: 'Max replica lag',
        description: 'A replica restarts if it falls further behind the writer than this.',
        unit: MILLISECONDS,
      }),
    ],
  },
  {
    title: 'Backup and scrub',
    settings: [
      numberSetting('backupEveryUs', [0, DAY_US], {
        label: 'Backup interval',
        description:
          'How often each copy backs up its log and pages to S3. Use 0 to disable backups.',
        unit: MILLISECONDS,
      }),
      numberSetting('scrubEveryUs', [0, DAY_US], {
        label: 'Scrub interval',
        description:
          'How often each copy validates its page checksums. Use 0 to disable scrubbing.',
        unit: MILLISECONDS,
      }),
    ],
  },
  {
    title: 'Workload',
    settings: [
      toggleSetting('workload.on', {
        label: 'Run the built-in workload',
        description: 'When this is off, the cluster is idle until you send a write or a read.',
      }),
      workloadSource,
      numberSetting('connections', [1, 64], {
        label: 'Connections',
        description: 'The maximum number of concurrent transactions.',
      }),
      numberSetting('workload.perSecond', [1, 100_000], {
        label: 'Transactions per second',
        description: 'The total across all connections.',
      }),
      numberSetting('workload.statementsPerTransaction', [1, 20], {
        label: 'Statements per transaction',
        description: 'Each statement makes one or more changes that become durable together.',
      }),
      numberSetting('workload.readPermille', [0, 1_000], {
        label: 'Read-only transactions',
        description: 'These go to read replicas, if there are any.',
        unit: PERMILLE_AS_PERCENT,
      }),
      numberSetting('workload.skewPermille', [0, 1_000], {
        label: 'Key skew',
        description:
          'At 0%, keys are chosen uniformly. At 100%, all requests go to a few hot keys.',
        unit: PERMILLE_AS_PERCENT,
      }),
    ],
  },
];
