import { describe, expect, it } from 'vitest';
import { DESCRIBE_CLUSTERS, DESCRIBE_INSTANCES } from '../describe-commands.ts';
import { SAMPLE_OUTPUTS } from '../samples.ts';
import { describeCluster, importOne, tryImport } from './import.testkit.ts';
import { readAwsOutput } from './read-output.ts';

const { clusters, instances } = SAMPLE_OUTPUTS['three-tiers'];
const [cluster] = JSON.parse(clusters).DBClusters;
const instanceList: readonly object[] = JSON.parse(instances).DBInstances;
const expected = importOne(clusters, instances);
const PAIR = ['a 1 r6g.large', 'b 1 r6g.large'];

describe('importing both outputs', () => {
  it('keeps the topology apart from the names', () => {
    expect(expected.topology).toEqual([
      { az: 'B', tier: 1, size: 'r6g.2xlarge' },
      { az: 'A', tier: 1, size: 'r6g.2xlarge' },
      { az: 'C', tier: 0, size: 'r6g.large' },
    ]);
    expect(expected.names).toEqual({
      cluster: 'orders-prod',
      region: 'eu-west-1',
      instances: { W: 'orders-prod-1', R1: 'orders-prod-2', R2: 'orders-prod-reports' },
      zones: { A: 'eu-west-1a', B: 'eu-west-1b', C: 'eu-west-1c' },
      writerClass: 'db.r6g.2xlarge',
    });
    expect([expected.assumptions, expected.missingCommands]).toEqual([[], []]);
  });

  it('retains no account ID, endpoint, username or key', () => {
    const retained = JSON.stringify([readAwsOutput(clusters), readAwsOutput(instances)]);
    expect(retained).toContain('orders-prod');
    expect(retained).not.toMatch(/123456789012|amazonaws|orders_admin|arn:|subnet-|team/);
  });

  const utf16 = (text: string) => Buffer.from(`\ufeff${text.replaceAll('\n', '\r\n')}`, 'utf16le');
  const flattenedMembers = cluster.DBClusterMembers.map(
    (member: Record<string, unknown>) =>
      `@{DBInstanceIdentifier=${member['DBInstanceIdentifier']}; IsClusterWriter=${member['IsClusterWriter'] ? 'True' : 'False'}; PromotionTier=${member['PromotionTier']}}`,
  );
  const query = `--query 'DBClusters[0].{"DBClusterMembers":DBClusterMembers}' --filters '[{"Name":"engine"}]'`;

  it.each<[string, ...unknown[]]>([
    ['the other order', instances, clusters],
    ['one paste', instances + clusters],
    ['identifiers in capitals', clusters.replaceAll('orders', 'Orders'), instances],
    ['repeated outputs', clusters, instances, clusters + instances],
    ['UTF-16 with CRLF', utf16(clusters), utf16(instances).swap16()],
    ['byte-order marks', Buffer.from(`\ufeff${clusters}\ufeff${instances}`)],
    ['a bare object and an array', cluster, instanceList],
    ['nested arrays', [[cluster]], instanceList.map((each) => [each])],
    ['one object per line', [cluster, ...instanceList].map((o) => JSON.stringify(o)).join('\n')],
    ["PowerShell's array wrapper", cluster, { value: instanceList, Count: 3 }],
    ['members at the depth limit', { ...cluster, DBClusterMembers: flattenedMembers }, instances],
    ['JSON encoded twice', clusters.split('\n'), JSON.stringify(instances)],
    ['prompts', `[me@host ~]$ aws rds ${query}\n${clusters}\nPS C:\\> aws\n${instances}\n[me ~]$ `],
    ['a pager', `${clusters.replace('\n', '\n:\n')}\n(END)`, `${instances}(END)`],
    ['colors', clusters.replaceAll('{', '\x1b[1;39m{\x1b[0m'), instances],
    ['a Markdown fence', `Here:\n\`\`\`json\n${clusters}\n\`\`\``, instances],
    ['a quoted email', clusters.replace(/^/gm, '> '), instances.replace(/^/gm, '>> ')],
    ['no-break spaces', clusters.replaceAll('  ', '\u00a0 '), instances],
  ])('reads %s', (_, ...inputs) => {
    expect(importOne(...inputs)).toEqual(expected);
  });

  it('joins a bare list of members with the instances', () => {
    expect(importOne(cluster.DBClusterMembers, instances)).toEqual(expected);
  });

  it('reads a lone member that PowerShell did not put in a list', () => {
    const DBClusterMembers = { DBInstanceIdentifier: 'shop-0', IsClusterWriter: true };
    const [lone] = describeCluster(['a 1 r6g.large'], { DBClusterMembers, EngineMode: null });
    expect(importOne(lone).names.instances).toEqual({ W: 'shop-0' });
  });

  it('reads nested Terraform modules, and drops their passwords', () => {
    const shared = { cluster_identifier: 'shop', engine: 'aurora-mysql' };
    const instance = (index: number, zone: string) => ({
      type: 'aws_rds_cluster_instance',
      values: {
        ...shared,
        identifier: `shop-${index}`,
        writer: index === 0,
        promotion_tier: 1,
        availability_zone: zone,
        instance_class: 'db.r6g.large',
      },
    });
    const root_module = {
      resources: [{ type: 'aws_rds_cluster', values: { ...shared, master_password: 'hunter2' } }],
      child_modules: [{ resources: [instance(1, 'us-east-1b'), instance(0, 'us-east-1a')] }],
    };
    const state = JSON.stringify({ format_version: '1.0', values: { root_module } });
    expect(importOne(state)).toEqual({
      ...importOne(...describeCluster(PAIR)),
      assumptions: [expect.stringContaining('Terraform does not record')],
    });
    const broken = [state.slice(0, -9), state.replace('"hunter2"', 'hunter2')];
    expect(JSON.stringify([state, ...broken].map(readAwsOutput))).not.toContain('hunter2');
  });

  it('returns every Aurora cluster, and says which databases it skipped', () => {
    const mysql = { DBInstanceIdentifier: 'blog', Engine: 'mysql', DBInstanceClass: 'db.t3.micro' };
    const result = tryImport(...describeCluster(PAIR), clusters, [mysql, ...instanceList]);
    expect(result).toMatchObject({
      value: {
        clusters: [expected, { names: { cluster: 'shop' } }],
        skipped: [{ identifier: 'blog', reason: expect.stringContaining('"mysql"') }],
      },
    });
  });

  it('does not mistake an RDS instance for a member of a cluster with the same name', () => {
    const mysql = { DBInstanceIdentifier: 'orders-prod', Engine: 'mysql', AvailabilityZone: 'x' };
    expect(importOne(clusters, [mysql, ...instanceList])).toEqual(expected);
  });

  it('reads 16 instances, in numeric order', () => {
    const { names } = importOne(...describeCluster(Array(16).fill('a 1 r6g.large')));
    expect(names.instances).toMatchObject({ W: 'shop-0', R2: 'shop-2', R15: 'shop-15' });
  });

  it.each([
    ['d d', 'AA'],
    ['d a', 'BA'],
    ['f c e', 'BCA'],
    ['a b c d e', 'ABCBC'],
    ['f a b c', 'CABA'],
  ])('maps the zones %s to %s', (zones, letters) => {
    const specs = zones.split(' ').map((zone) => `${zone} 1 r6g.large`);
    const { topology } = importOne(...describeCluster(specs));
    expect(topology.map(({ az }) => az).join('')).toBe(letters);
  });
});

describe('assumptions', () => {
  it('asks for the instances, and spreads a Multi-AZ cluster across the zones', () => {
    const { topology, assumed, missingCommands } = importOne(clusters);
    expect(topology.map(({ az, tier }) => az + tier)).toEqual(['A1', 'B1', 'C0']);
    expect(assumed.sizes).toEqual(['W', 'R1', 'R2']);
    expect(missingCommands).toEqual([DESCRIBE_INSTANCES]);
  });

  it('asks for the cluster, and assumes that the largest instance is the writer', () => {
    const { names, assumptions, missingCommands } = importOne(
      describeCluster(['a 1 r6g.large', 'b 1 r6g.xlarge'])[1],
    );
    expect(names.instances).toEqual({ W: 'shop-1', R1: 'shop-0' });
    expect(assumptions).toEqual([
      expect.stringContaining('which instance is the writer'),
      expect.stringContaining('was not filtered'),
    ]);
    expect(missingCommands).toEqual([DESCRIBE_CLUSTERS]);
  });

  const serverless = { ServerlessV2ScalingConfiguration: { MaxCapacity: 32 } };
  it.each<[RegExp, readonly string[], object?]>([
    [/Serverless v2.*W the fixed size r6g\.2xlarge.*32 ACUs/, ['a 1 serverless'], serverless],
    [/Aurora PostgreSQL/, PAIR, { Engine: 'aurora-postgresql' }],
    [/global database/, PAIR, { GlobalClusterIdentifier: 'world' }],
    [/no known instance class for R1.*r6g\.xlarge/, ['a 1 r6g.xlarge', 'b 1 secret.name']],
    [/4 Availability Zones/, [...'abcd'].map((zone) => `${zone} 1 r6g.large`)],
    [/R1 has the status "rebooting"/, ['a 1 r6g.large', 'b 1 r6g.large rebooting']],
    [/"deleting", so the drills leave it out/, ['a 1 r6g.large', 'b 1 r6g.large deleting']],
    [/no promotion tier for R1/, ['a 1 r6g.large', 'b 99 r6g.large']],
  ])('states %s', (pattern, specs, overrides) => {
    const { assumptions } = importOne(...describeCluster(specs, overrides));
    expect(assumptions).toEqual([expect.stringMatching(pattern)]);
  });

  it('states that instances without a cluster are taken to form one', () => {
    const { assumptions } = importOne(instances.replaceAll('DBClusterIdentifier', 'Cluster'));
    expect(assumptions).toContainEqual(expect.stringContaining('belong to one'));
  });

  it('states that a cluster has only readers', () => {
    const secondary = clusters.replace('"IsClusterWriter": true', '"IsClusterWriter": false');
    expect(importOne(secondary, instances).assumptions).toEqual([
      expect.stringContaining('The cluster has no writer'),
    ]);
  });

  it('states that repeated instances disagree', () => {
    const moved = instances.replace('"db.r6g.large"', '"db.r6g.xlarge"');
    const { assumed, assumptions } = importOne(clusters, instances, moved);
    expect(assumed.sizes).toEqual(['R2']);
    expect(assumptions).toContainEqual(expect.stringContaining('more than once'));
  });
});

describe('refusals', () => {
  const denied = 'An error occurred (AccessDenied) when calling the operation: User orders-prod';
  it.each<[string, ...unknown[]]>([
    ['YAML', 'DBClusters:\n- AllocatedStorage: 1\n  DBClusterIdentifier: orders-prod\n'],
    ['YAML', `${clusters}\n- DBInstanceIdentifier: orders-prod-1\n  TagList: []`],
    ['table output', '------\n|  DescribeDBClusters  |\n+------+\n|| orders-prod ||'],
    ['text output', 'DBCLUSTERS\t1\torders-prod\n'],
    ['text output', 'orders-prod-1\tdb.r6g.large\n'],
    ['PowerShell list', 'DBClusterIdentifier    : orders-prod\n'],
    ['renamed', [{ id: 'orders-prod-1', class: 'db.r6g.large' }]],
    ['renamed', [['orders-prod-1', 'db.r6g.large']]],
    ['renamed', { DBClusterIdentifier: 'orders-prod', Engine: 'aurora-mysql', Members: [] }],
    ['renamed', `${clusters}[{"DBInstanceIdentifier": "orders-prod-1", "Class": "db.r6g.large"}]`],
    ['renamed', `[["orders-prod-1", "eu-west-1b"]]${clusters}`],
    ['keys that AWS uses', [{ ...instanceList[0], DBSnapshotIdentifier: 'nightly' }]],
    ['cut off', clusters + instances.slice(0, 5_000)],
    ['cut off', instances.slice(1_000)],
    ['not valid', clusters.replace('"orders-prod",', 'orders-prod,')],
    ['curly', clusters.replace(/"(.*?)"/g, '“$1”')],
    ['AWS CLI (AccessDenied)', denied],
    ['error message', 'Unable to locate credentials. You can configure credentials by running'],
    ['empty', new Uint8Array()],
    ['empty', '\ufeff\r\n'],
    ['no databases', { DBClusters: [] }, { DBInstances: [] }],
    ['no databases', '[]'],
    ['-Depth 10', { ...cluster, DBClusterMembers: '  ' }],
    ['-Depth 10', { DBClusters: ['@{DBClusterIdentifier=orders-prod}'] }],
    ['has no instances', ...describeCluster([])],
    ['"docdb" is not Aurora', ...describeCluster(PAIR, { Engine: 'docdb' })],
    ['"postgres" is not Aurora', { ...instanceList[0], Engine: 'postgres' }],
    ['Serverless v1', ...describeCluster([], { EngineMode: 'serverless' })],
    ['at most 16', ...describeCluster(Array(17).fill('a 1 r6g.large'))],
    ['several writers', clusters.replaceAll('"IsClusterWriter": false', '"IsClusterWriter": true')],
    ['larger than 4 MB', ' '.repeat(4 * 1024 * 1024 + 1)],
    ['not JSON', '['.repeat(100_000)],
    ['keys that AWS uses', `${'['.repeat(1_000)}${']'.repeat(1_000)}`],
  ])('names the cause "%s" and a command, without quoting the input', (cause, ...inputs) => {
    const result = tryImport(...inputs);
    const problem = result.ok ? '' : result.problem;
    expect(problem).toContain(cause);
    expect(problem).toContain('aws rds describe-db-');
    expect(problem).not.toMatch(/orders|shop/);
  });
});
