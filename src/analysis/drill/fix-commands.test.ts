import { spawnSync } from 'node:child_process';
import { describe, expect, it } from 'vitest';
import type { ImportedCluster } from './cluster.ts';
import { applyFix, listFindings } from './findings.ts';
import { chainCommands, describeOmissions } from './fix-commands.ts';
import { describeCluster, importOne } from './import/import.testkit.ts';

const ROLE = 'arn:aws:iam::123456789012:role/monitoring';
const KEY = 'arn:aws:kms:us-east-1:123456789012:key/1';

const SETTINGS = {
  DBParameterGroups: [{ DBParameterGroupName: 'shop-tuned' }],
  PubliclyAccessible: false,
  CACertificateIdentifier: 'rds-ca-ecc384-g1',
  AutoMinorVersionUpgrade: true,
  PreferredMaintenanceWindow: 'sun:03:00-sun:03:30',
  MonitoringInterval: 15,
  MonitoringRoleArn: ROLE,
  PerformanceInsightsEnabled: true,
  PerformanceInsightsRetentionPeriod: 93,
  PerformanceInsightsKMSKeyId: KEY,
};

const CREATE = [
  'create-db-instance --db-cluster-identifier shop --db-instance-identifier shop-reader-1',
  '--engine aurora-mysql --db-instance-class db.r6g.large --availability-zone us-east-1b',
  '--promotion-tier 1 --db-parameter-group-name shop-tuned --no-publicly-accessible',
  '--ca-certificate-identifier rds-ca-ecc384-g1 --auto-minor-version-upgrade',
  '--preferred-maintenance-window sun:03:00-sun:03:30',
  `--monitoring-interval 15 --monitoring-role-arn ${ROLE} --enable-performance-insights`,
  `--performance-insights-retention-period 93 --performance-insights-kms-key-id ${KEY}`,
  '--region us-east-1',
].join(' ');

const FULL = Array<string>(16).fill('a 1 r6g.large').with(4, 'a 15 r6g.large');

/** Returns both outputs for a cluster whose readers have another parameter group than its writer. */
function outputsOf(specs: readonly string[]) {
  const [clusters, { DBInstances }] = describeCluster(specs, {
    AvailabilityZones: ['us-east-1a', 'us-east-1b'],
  });
  const ofReader = { DBParameterGroups: [{ DBParameterGroupName: 'shop-reports' }] };
  const instances = DBInstances.map((each, i) => ({ ...each, ...SETTINGS, ...(i && ofReader) }));
  return [clusters, { DBInstances: instances }] as const;
}

const commandOf = (cluster: ImportedCluster) => listFindings(cluster)[0]!.fix.command;

/** Runs a script in which `aws` prints its arguments, and fails at the operation `failing`. */
function paste(script: string, failing = ''): readonly string[] {
  const aws = `aws() { shift; case "$*" in
    'describe-db-instances --db-instance-identifier shop-0 --query=DBInstances[0].MonitoringRoleArn --output text --region us-east-1') echo ${ROLE};;
    'describe-db-instances --db-instance-identifier shop-0 --query=DBInstances[0].PerformanceInsightsKMSKeyId --output text --region us-east-1') echo ${KEY};;
    *) echo "$*"; [ "$1" != '${failing}' ];; esac; }`;
  const { stdout, stderr } = spawnSync('/bin/sh', ['-c', `PATH=/nonexistent\n${aws}\n${script}`], {
    encoding: 'utf8',
  });
  expect(stderr).toBe('');
  return stdout.trimEnd().split('\n');
}

describe.runIf(process.platform !== 'win32')('pasted into a shell', () => {
  it('a new reader gets the writer’s settings, although the command has no account ID', () => {
    const cluster = importOne(...outputsOf(['a 1 r6g.large', 'a 1 r6g.large']));
    const command = commandOf(cluster);
    expect(paste(command)).toEqual([CREATE]);
    expect(command).not.toContain('123456789012');
    expect(describeOmissions(cluster, command)).toBe(
      'The new reader does not get the writer’s tags or alarms.',
    );
  });

  it('a full cluster waits for its deletion, and stops at a failure', () => {
    const command = commandOf(importOne(...outputsOf(FULL)));
    const calls = [
      'delete-db-instance --db-instance-identifier shop-4 --region us-east-1',
      'wait db-instance-deleted --db-instance-identifier shop-4 --region us-east-1',
      CREATE,
    ];
    expect(paste(command)).toEqual(calls);
    expect(paste(command, 'delete-db-instance')).toEqual(calls.slice(0, 1));
    expect(paste(command, 'wait')).toEqual(calls.slice(0, 2));
  });

  it('a second fix waits for the reader that the first creates', () => {
    const cluster = importOne(...outputsOf(['a 1 r6g.large', 'a 0 t4g.medium', 'a 0 t4g.medium']));
    const { fix } = listFindings(cluster)[0]!;
    const target = '--db-instance-identifier shop-reader-1';
    expect(paste(chainCommands([fix.command, commandOf(applyFix(cluster, fix))]))).toEqual([
      CREATE,
      `wait db-instance-available ${target} --region us-east-1`,
      `modify-db-instance ${target} --promotion-tier 0 --region us-east-1`,
    ]);
  });
});

it('takes the same settings from Terraform', () => {
  const shared = { cluster_identifier: 'shop', engine: 'aurora-mysql' };
  const values = {
    ...shared,
    ...{ identifier: 'shop-0', writer: true, promotion_tier: 1, instance_class: 'db.r6g.large' },
    availability_zone: 'us-east-1a',
    db_parameter_group_name: 'shop-tuned',
    publicly_accessible: false,
    ca_cert_identifier: 'rds-ca-ecc384-g1',
    auto_minor_version_upgrade: true,
    preferred_maintenance_window: 'sun:03:00-sun:03:30',
    monitoring_interval: 15,
    performance_insights_enabled: true,
    performance_insights_retention_period: 93,
  };
  const zones = { availability_zones: ['us-east-1a', 'us-east-1b'] };
  const resources = [
    { type: 'aws_rds_cluster', values: { ...shared, ...zones } },
    { type: 'aws_rds_cluster_instance', values },
  ];
  const state = { format_version: '1.0', values: { root_module: { resources } } };
  expect(commandOf(importOne(state))).toBe(commandOf(importOne(...outputsOf(['a 1 r6g.large']))));
});

it('does not guess a parameter group when the input does not say which instance writes', () => {
  const [, instances] = outputsOf(['a 1 r6g.large', 'a 1 r6g.large']);
  expect(commandOf(importOne(instances))).toContain(
    '--db-parameter-group-name WRITER_PARAMETER_GROUP --no-publicly-accessible',
  );
});

it('names what the input lacks, and deletes no reader until that is filled in', () => {
  const cluster = importOne(...describeCluster(FULL));
  const command = commandOf(cluster);
  expect(command).not.toContain('shop-4');
  expect(describeOmissions(cluster, command)).toBe(
    'First replace IDENTIFIER_OF_R4, ANOTHER_ZONE, and WRITER_PARAMETER_GROUP. The new reader does not get the writer’s tags or alarms. It gets AWS’s defaults where the input does not give the writer’s setting: public access, the certificate authority, automatic upgrades, the maintenance window, Enhanced Monitoring, and Performance Insights.',
  );
});
