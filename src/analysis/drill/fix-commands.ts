/**
 * Builds the AWS CLI commands that apply a fix, for a POSIX shell. A value that the input did not
 * have becomes a placeholder in capitals.
 */
import type { InstanceSpec } from '../../sim/aurora/settings/deployment.ts';
import { formatList } from '../../text/format.ts';
import {
  type ClusterNames,
  type ImportedCluster,
  type InstanceSettings,
  instanceIdAt,
} from './cluster.ts';

/** Replaces the characters that could control a terminal, or reorder the text around them. */
export const neutralizeControlCharacters = (text: string): string =>
  text.replace(/[\p{Cc}\p{Cf}\p{Zl}\p{Zp}]/gu, '\ufffd');

/** A boolean is a flag, `outputOf` is a command that prints the value, and undefined omits the option. */
type OptionValue = string | number | boolean | { readonly outputOf: string } | undefined;
type Options = Readonly<Record<string, OptionValue>>;

function formatOption(name: string, value: OptionValue): string | readonly [] {
  if (value === undefined) return [];
  if (typeof value === 'boolean') return `--${value ? '' : 'no-'}${name}`;
  if (typeof value === 'object') return `--${name} "$(${value.outputOf})"`;
  if (typeof value === 'number' || /^\w[\w.:-]*$/.test(value)) return `--${name} ${value}`;
  // The "=" keeps a value that starts with a dash from being read as another option.
  return `--${name}='${neutralizeControlCharacters(value).replaceAll("'", "'\\''")}'`;
}

/** Without a region, a command would change any instance of that name in the shell's default one. */
const formatCommand = (
  { names: { region } }: ImportedCluster,
  operation: string,
  options: Options,
): string =>
  [
    `aws rds ${operation}`,
    ...Object.entries({ ...options, region: region ?? 'REGION' }).flatMap(([name, value]) =>
      formatOption(name, value),
    ),
  ].join(' ');

/** Joins commands so that each runs only if the one before it succeeded. */
export const chainCommands = (commands: readonly string[]): string => commands.join(' &&\n');

/** The import keeps identifiers in lowercase, and AWS's other values are never all capitals. */
const listPlaceholders = (command: string): readonly string[] => [
  ...new Set(command.match(/(?<=--[a-z-]+ )[A-Z][A-Z_\d]+(?=[\s)]|$)/g)),
];

/** A resource in a Terraform plan may go by its address, which AWS would not recognize. */
const awsIdentifier = (name: string | null | undefined) =>
  /(^|\.)aws_rds_cluster\w*\./.test(name ?? '') ? null : name;

const placeholderFor = (index: number): string => `IDENTIFIER_OF_${instanceIdAt(index)}`;

const identifierOption = ({ names }: ImportedCluster, index: number) => ({
  'db-instance-identifier':
    awsIdentifier(names.instances[instanceIdAt(index)]) ?? placeholderFor(index),
});

/** The longest instance identifier that RDS accepts is 63 characters. */
const MAX_PREFIX_LENGTH = 50;

/** Returns the name of a new reader, without its number. */
export const readerPrefix = ({ cluster }: ClusterNames): string =>
  `${(awsIdentifier(cluster) ?? 'aurora').slice(0, MAX_PREFIX_LENGTH).replace(/-$/, '')}-reader-`;

function newReaderOption({ names }: ImportedCluster) {
  const prefix = readerPrefix(names);
  let number = 1;
  while (names.taken?.includes(`${prefix}${number}`)) number++;
  return { 'db-instance-identifier': `${prefix}${number}` };
}

/** A reader may become the writer, and keeps its own settings when it does. */
function writerOptions(cluster: ImportedCluster): Options {
  const settings = cluster.writerSettings;
  // An ARN holds the account's ID, which the import does not keep.
  const lookUp = (field: string) => ({
    outputOf: formatCommand(cluster, 'describe-db-instances', {
      ...identifierOption(cluster, 0),
      query: `DBInstances[0].${field}`,
      output: 'text',
    }),
  });
  return {
    'db-parameter-group-name': settings.parameterGroup ?? 'WRITER_PARAMETER_GROUP',
    'publicly-accessible': settings.isPublic,
    'ca-certificate-identifier': settings.certificate,
    'auto-minor-version-upgrade': settings.upgradesItself,
    'preferred-maintenance-window': settings.maintenanceWindow,
    ...(settings.monitoringSeconds && {
      'monitoring-interval': settings.monitoringSeconds,
      'monitoring-role-arn': lookUp('MonitoringRoleArn'),
    }),
    ...(settings.hasInsights && {
      'enable-performance-insights': true,
      'performance-insights-retention-period': settings.insightsDays || undefined,
      'performance-insights-kms-key-id': lookUp('PerformanceInsightsKMSKeyId'),
    }),
  };
}

/** Returns the command that creates `reader`, with the writer's instance class and settings. */
export const createReaderCommand = (cluster: ImportedCluster, reader: InstanceSpec): string =>
  formatCommand(cluster, 'create-db-instance', {
    'db-cluster-identifier': awsIdentifier(cluster.names.cluster) ?? 'CLUSTER_IDENTIFIER',
    ...newReaderOption(cluster),
    engine: cluster.engine ?? 'ENGINE',
    'db-instance-class': cluster.names.writerClass ?? 'WRITER_INSTANCE_CLASS',
    'availability-zone': cluster.names.zones[reader.az] ?? 'ANOTHER_ZONE',
    'promotion-tier': reader.tier,
    ...writerOptions(cluster),
  });

/** Deletes the reader at `index` to make room for `reader`. Deleting takes minutes. */
export function replaceReaderCommand(
  cluster: ImportedCluster,
  index: number,
  reader: InstanceSpec,
): string {
  const create = createReaderCommand(cluster, reader);
  // Pasted unedited, the commands must not delete a reader and then fail to replace it.
  const target =
    listPlaceholders(create).length > 0
      ? { 'db-instance-identifier': placeholderFor(index) }
      : identifierOption(cluster, index);
  return chainCommands([
    formatCommand(cluster, 'delete-db-instance', target),
    formatCommand(cluster, 'wait db-instance-deleted', target),
    create,
  ]);
}

export type InstanceChange = Partial<Pick<InstanceSpec, 'size' | 'tier'>>;

export function modifyInstanceCommand(
  cluster: ImportedCluster,
  index: number,
  { size, tier }: InstanceChange,
): string {
  // AWS refuses to modify an instance that it is still creating.
  const isNew = cluster.names.created === instanceIdAt(index);
  const target = isNew ? newReaderOption(cluster) : identifierOption(cluster, index);
  return chainCommands([
    ...(isNew ? [formatCommand(cluster, 'wait db-instance-available', target)] : []),
    formatCommand(cluster, 'modify-db-instance', {
      ...target,
      'db-instance-class': size && `db.${size}`,
      'promotion-tier': tier,
    }),
  ]);
}

const SETTING_NAMES: readonly (readonly [keyof InstanceSettings, string])[] = [
  ['isPublic', 'public access'],
  ['certificate', 'the certificate authority'],
  ['upgradesItself', 'automatic upgrades'],
  ['maintenanceWindow', 'the maintenance window'],
  ['monitoringSeconds', 'Enhanced Monitoring'],
  ['hasInsights', 'Performance Insights'],
];

/** Names what the commands leave to the user, or returns null if there is nothing. */
export function describeOmissions(cluster: ImportedCluster, command: string): string | null {
  const placeholders = listPlaceholders(command);
  const unknown = SETTING_NAMES.flatMap(([key, name]) =>
    key in cluster.writerSettings ? [] : name,
  );
  const creates = /^aws rds create-db-instance /m.test(command);
  const sentences = [
    placeholders.length > 0 && `First replace ${formatList(placeholders)}.`,
    creates && 'The new reader does not get the writer’s tags or alarms.',
    creates &&
      unknown.length > 0 &&
      `It gets AWS’s defaults where the input does not give the writer’s setting: ${formatList(unknown)}.`,
  ];
  return sentences.filter(Boolean).join(' ') || null;
}

/** Says when a command takes effect, or returns null if it starts at once, as creating an instance does. */
export const describeTiming = (command: string): string | null =>
  /^aws rds modify-db-instance /m.test(command)
    ? 'AWS may defer a change to an instance until its next maintenance window. To make it sooner, check the instance’s PendingModifiedValues, then repeat the change in the RDS console with “Apply immediately”. That also applies every other deferred change, and a new instance class causes downtime.'
    : null;
