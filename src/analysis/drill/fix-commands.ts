/**
 * Builds the AWS CLI commands that apply a fix, for a POSIX shell. A value that the input did not
 * have becomes a placeholder in capitals.
 */
import type { InstanceSpec } from '../../sim/aurora/settings/deployment.ts';
import { type ClusterNames, type ImportedCluster, instanceIdAt } from './cluster.ts';

/** Replaces the characters that could control a terminal, or reorder the text around them. */
export const neutralizeControlCharacters = (text: string): string =>
  text.replace(/[\p{Cc}\p{Cf}\p{Zl}\p{Zp}]/gu, '\ufffd');

function formatOption(name: string, value: string): string {
  if (/^\w[\w.-]*$/.test(value)) return `--${name} ${value}`;
  // The "=" keeps a value that starts with a dash from being read as another option.
  return `--${name}='${neutralizeControlCharacters(value).replaceAll("'", "'\\''")}'`;
}

/** Without a region, a command would change any instance of that name in the shell's default one. */
const formatCommand = (
  { names: { region } }: ImportedCluster,
  operation: string,
  options: Readonly<Record<string, string>>,
): string =>
  [
    `aws rds ${operation}`,
    ...Object.entries({ ...options, region: region ?? 'REGION' }).map(([name, value]) =>
      formatOption(name, value),
    ),
  ].join(' ');

/** A resource in a Terraform plan may go by its address, which AWS would not recognize. */
const awsIdentifier = (name: string | null | undefined) =>
  /(^|\.)aws_rds_cluster\w*\./.test(name ?? '') ? null : name;

const identifierOption = ({ names }: ImportedCluster, index: number) => ({
  'db-instance-identifier':
    awsIdentifier(names.instances[instanceIdAt(index)]) ?? 'INSTANCE_IDENTIFIER',
});

/** The longest instance identifier that RDS accepts is 63 characters. */
const MAX_PREFIX_LENGTH = 50;

/** Returns the name of a new reader, without its number. */
export const readerPrefix = ({ cluster }: ClusterNames): string =>
  `${(awsIdentifier(cluster) ?? 'aurora').slice(0, MAX_PREFIX_LENGTH).replace(/-$/, '')}-reader-`;

function unusedIdentifier({ names }: ImportedCluster): string {
  const prefix = readerPrefix(names);
  let number = 1;
  while (names.taken?.includes(`${prefix}${number}`)) number++;
  return `${prefix}${number}`;
}

/** Returns the command that creates `reader`, with the writer's instance class. */
export const createReaderCommand = (cluster: ImportedCluster, reader: InstanceSpec): string =>
  formatCommand(cluster, 'create-db-instance', {
    'db-cluster-identifier': awsIdentifier(cluster.names.cluster) ?? 'CLUSTER_IDENTIFIER',
    'db-instance-identifier': unusedIdentifier(cluster),
    engine: cluster.engine ?? 'ENGINE',
    'db-instance-class': cluster.names.writerClass ?? 'WRITER_INSTANCE_CLASS',
    'availability-zone': cluster.names.zones[reader.az] ?? 'ANOTHER_ZONE',
    'promotion-tier': `${reader.tier}`,
  });

export const deleteInstanceCommand = (cluster: ImportedCluster, index: number): string =>
  formatCommand(cluster, 'delete-db-instance', identifierOption(cluster, index));

export type InstanceChange = Partial<Pick<InstanceSpec, 'size' | 'tier'>>;

export function modifyInstanceCommand(
  cluster: ImportedCluster,
  index: number,
  { size, tier }: InstanceChange,
): string {
  const options = {
    ...identifierOption(cluster, index),
    ...(size !== undefined && { 'db-instance-class': `db.${size}` }),
    ...(tier !== undefined && { 'promotion-tier': `${tier}` }),
  };
  return formatCommand(cluster, 'modify-db-instance', options);
}

/** Says when a command takes effect, or returns null if it starts at once, as creating an instance does. */
export const describeTiming = (command: string): string | null =>
  /^aws rds modify-db-instance /m.test(command)
    ? 'AWS may defer a change to an instance until its next maintenance window. To make it sooner, check the instance’s PendingModifiedValues, then repeat the change in the RDS console with “Apply immediately”. That also applies every other deferred change, and a new instance class causes downtime.'
    : null;
