import type { PgclRule, QuorumModelName } from '../../../sim/aurora/settings/config.ts';
import { volumeLimitsText } from '../../../sim/aurora/settings/volume-limits.ts';
import { MIN_CACHE_PAGES } from '../../../sim/database/database.ts';
import {
  type ChoiceSetting,
  configField,
  detectionField,
  GIGABYTES,
  MILLISECONDS,
  numberSetting,
  PERMILLE_AS_PERCENT,
  PPM_AS_PERCENT,
  type SettingGroup,
  workloadField,
} from './setting-definitions.ts';

const DAY_US = 86_400_000_000;

const quorumModel: ChoiceSetting = {
  kind: 'choice',
  id: 'quorumModel',
  label: 'Write quorum',
  description:
    'The number of segments that must acknowledge a write. Every read quorum overlaps every write quorum.',
  options: [
    {
      value: '4/6',
      label: '4 of 6',
      description: 'Aurora’s design. Data survives the loss of an AZ plus one more segment.',
    },
    { value: '3/4', label: '3 of 4', description: 'Aurora’s fallback during a long AZ outage.' },
    {
      value: '2/3',
      label: '2 of 3',
      description: 'One segment per AZ. Losing an AZ plus one more segment can lose data.',
    },
    {
      value: '6/6',
      label: '6 of 6',
      description:
        'Every segment must acknowledge, so one slow or failed segment stalls all writes.',
    },
    {
      value: 'full-tail',
      label: 'Full and tail',
      description:
        'Three full segments store pages, and three tail segments store only the log. A write needs any 4 of the 6, or all 3 full segments.',
    },
  ],
  read: (config) => config.quorumModel,
  // The cast is safe because the option values are quorum model names.
  write: (config, value) => ({ ...config, quorumModel: value as QuorumModelName }),
};

const pgclRule: ChoiceSetting = {
  kind: 'choice',
  id: 'pgclRule',
  label: 'Protection group complete LSN (PGCL)',
  description: 'How the writer computes the LSN up to which a protection group is durable.',
  options: [
    {
      value: 'scl',
      label: 'From each segment’s complete LSN (SCL)',
      description: 'This is the definition in the 2018 paper.',
    },
    {
      value: 'perRecord',
      label: 'By counting each record’s acknowledgments',
      description: 'This is how Figure 3 of the 2018 paper shows it.',
    },
  ],
  read: (config) => config.pgclRule,
  write: (config, value) => ({ ...config, pgclRule: value as PgclRule }),
};

const workloadSource: ChoiceSetting = {
  kind: 'choice',
  id: 'source',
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
  read: (config) => config.source,
  write: (config, value) => ({ ...config, source: value as 'sql' | 'records' }),
};

/** Every cluster setting except the tables and protocol mutations, grouped by topic. */
export const SETTING_GROUPS: readonly SettingGroup[] = [
  {
    title: 'Durability',
    settings: [
      quorumModel,
      pgclRule,
      numberSetting(configField('allocationLimit'), [20, 10_000_000], {
        label: 'LSN allocation limit',
        description: 'How many LSNs the writer can allocate beyond the VDL before it must wait.',
      }),
    ],
  },
  {
    title: 'Instances and storage nodes',
    settings: [
      numberSetting(configField('replicas'), [0, 15], {
        label: 'Read replicas',
        description: 'Replicas apply the writer’s redo stream. Commits never wait for them.',
      }),
      numberSetting(configField('vcpus'), [1, 128], {
        label: 'vCPUs per instance',
        description:
          'Statements queue when all vCPUs are busy. An r3.large has 2, and an r3.8xlarge has 32.',
      }),
      numberSetting(configField('hostsPerZone'), [2, 100], {
        label: 'Storage nodes per AZ',
        description: 'With spare nodes, a lost segment can be rebuilt on another node.',
      }),
      numberSetting(configField('cachePages'), [MIN_CACHE_PAGES, 4_096], {
        label: 'Buffer cache pages per instance',
        description: 'Pages that are not cached are read from storage.',
      }),
      numberSetting(configField('builtPages'), [1, 1_024], {
        label: 'Materialized pages per segment',
        description: 'Other pages are reconstructed from the redo log on demand.',
      }),
    ],
  },
  {
    title: 'Volume and growth',
    settings: [
      numberSetting(configField('groups'), [1, 13_108], {
        label: 'Initial protection groups',
        description: 'Each group stores six copies of a 10 GB part of the volume.',
      }),
      numberSetting(configField('pagesPerGroup'), [8, 31], {
        label: 'Pages per protection group',
        description: 'This is kept small so that you can watch a group fill up.',
      }),
      numberSetting(configField('undoEntries'), [32, 1_024], {
        label: 'Entries per undo page',
        description:
          'A protection group starts with three undo pages and adds more while purge is blocked. Before simulator engine version 7, writes wait instead.',
      }),
      numberSetting(configField('maxGroups'), [1, 26_215], {
        label: 'Max protection groups',
        description: `A full volume adds groups up to this limit, and then rejects writes. Aurora’s published limits: ${volumeLimitsText()}.`,
      }),
      numberSetting(
        configField('segmentBytes'),
        [1_000, 1_000_000_000_000],
        {
          label: 'Segment size',
          description:
            'The amount of data that a repair copies, regardless of how many pages are simulated.',
        },
        GIGABYTES,
      ),
      numberSetting(
        configField('copyMbps'),
        [1, 1_000_000],
        {
          label: 'Repair bandwidth',
          description: 'At 10,000 Mbit/s, copying a 10 GB segment takes 8 seconds.',
        },
        { unit: 'Mbit/s', per: 1, digits: 0 },
      ),
    ],
  },
  {
    title: 'Network and disks',
    settings: [
      numberSetting(
        configField('latencyPermille'),
        [1, 100_000],
        { label: 'Latency', description: 'Scales all network and disk latencies. 100% is normal.' },
        PERMILLE_AS_PERCENT,
      ),
      numberSetting(
        configField('lossPpm'),
        [0, 1_000_000],
        {
          label: 'Message loss',
          description: 'The probability that a message to or from a segment is dropped.',
        },
        PPM_AS_PERCENT,
      ),
      numberSetting(
        configField('duplicatePpm'),
        [0, 1_000_000],
        {
          label: 'Message duplication',
          description: 'The probability that a message is delivered twice.',
        },
        PPM_AS_PERCENT,
      ),
      numberSetting(
        configField('tailPpm'),
        [0, 1_000_000],
        {
          label: 'Slow disk operations',
          description: 'The share of disk writes and page reads that are latency outliers.',
        },
        PPM_AS_PERCENT,
      ),
      numberSetting(
        configField('tailUs'),
        [0, 1_000_000],
        {
          label: 'Slow disk delay',
          description: 'The extra time that each slow disk operation takes.',
        },
        MILLISECONDS,
      ),
    ],
  },
  {
    title: 'Failure detection',
    settings: [
      {
        kind: 'toggle',
        id: 'detection.on',
        label: 'Detect failures automatically',
        description: 'When this is off, repair and failover happen only when you start them.',
        read: ({ detection }) => detection.on,
        write: (config, on) => ({ ...config, detection: { ...config.detection, on } }),
      },
      numberSetting(
        detectionField('heartbeatUs'),
        [1_000, 60_000_000],
        {
          label: 'Heartbeat interval',
          description: 'How often each instance sends a heartbeat to the control plane.',
        },
        MILLISECONDS,
      ),
      numberSetting(
        detectionField('instanceUs'),
        [2_000, 600_000_000],
        {
          label: 'Instance timeout',
          description: 'An instance is considered failed after this long without a heartbeat.',
        },
        MILLISECONDS,
      ),
      numberSetting(
        detectionField('segmentUs'),
        [1_000, 600_000_000],
        {
          label: 'Segment timeout',
          description:
            'A segment is suspected of failure after leaving a write unacknowledged for this long.',
        },
        MILLISECONDS,
      ),
      numberSetting(
        configField('repairRoundUs'),
        [2_000, 10_000_000],
        {
          label: 'Repair retry interval',
          description: 'After five attempts with no reply, the repair tries another storage node.',
        },
        MILLISECONDS,
      ),
      numberSetting(
        detectionField('endpointUs'),
        [1_000, 600_000_000],
        {
          label: 'Endpoint DNS TTL',
          description:
            'How long clients cache the writer’s address before resolving the cluster endpoint again.',
        },
        MILLISECONDS,
      ),
      numberSetting(
        configField('replicaBehindUs'),
        [1_000, DAY_US],
        {
          label: 'Max replica lag',
          description: 'A replica restarts if it falls further behind the writer than this.',
        },
        MILLISECONDS,
      ),
    ],
  },
  {
    title: 'Backup and scrub',
    settings: [
      numberSetting(
        configField('backupEveryUs'),
        [0, DAY_US],
        {
          label: 'Backup interval',
          description:
            'How often each segment backs up its log and pages to S3. Use 0 to disable backups.',
        },
        MILLISECONDS,
      ),
      numberSetting(
        configField('scrubEveryUs'),
        [0, DAY_US],
        {
          label: 'Scrub interval',
          description:
            'How often each segment validates its page checksums. Use 0 to disable scrubbing.',
        },
        MILLISECONDS,
      ),
    ],
  },
  {
    title: 'Workload',
    settings: [
      {
        kind: 'toggle',
        id: 'workload.on',
        label: 'Run the built-in workload',
        description: 'When this is off, the cluster is idle until you send a write or a read.',
        read: ({ workload }) => workload.on,
        write: (config, on) => ({ ...config, workload: { ...config.workload, on } }),
      },
      workloadSource,
      numberSetting(configField('connections'), [1, 64], {
        label: 'Connections',
        description: 'The maximum number of concurrent transactions.',
      }),
      numberSetting(workloadField('perSecond'), [1, 100_000], {
        label: 'Transactions per second',
        description: 'The total across all connections.',
      }),
      numberSetting(workloadField('statementsPerTransaction'), [1, 20], {
        label: 'Statements per transaction',
        description: 'Each statement makes one or more changes that become durable together.',
      }),
      numberSetting(
        workloadField('readPermille'),
        [0, 1_000],
        {
          label: 'Read-only transactions',
          description: 'These go to read replicas, if there are any.',
        },
        PERMILLE_AS_PERCENT,
      ),
      numberSetting(
        workloadField('skewPermille'),
        [0, 1_000],
        {
          label: 'Key skew',
          description:
            'At 0%, keys are chosen uniformly. At 100%, all requests go to a few hot keys.',
        },
        PERMILLE_AS_PERCENT,
      ),
    ],
  },
];
