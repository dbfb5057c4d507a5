/**
 * Reads one cluster or instance of the AWS CLI's output. Only the fields below are kept: the rest of
 * the input can hold account IDs and, from Terraform, passwords.
 */

import { MAX_TIER } from '../../../sim/aurora/settings/deployment.ts';
import { hashText } from '../../../sim/engine/random/keyed-random.ts';
import type { InstanceSettings } from '../cluster.ts';
import { readSettings } from './instance-settings.ts';
import {
  asBoolean,
  asKeyword,
  asList,
  asNumber,
  asObject,
  asText,
  type JsonObject,
} from './json-fields.ts';

/** An identifier is unique only within a region of an account. */
export interface Scope {
  readonly region: string | null;
  readonly accountHash: number | null;
}

export const mayShareRegion = (a: Scope, b: Scope): boolean =>
  a.region === null || b.region === null || a.region === b.region;

/** In both kinds of entry, null means that the input does not have the value. */
export interface ClusterEntry extends Scope {
  readonly identifier: string | null;
  readonly engine: string | null;
  readonly engineMode: string | null;
  readonly isMultiAz: boolean | null;
  /** The zones in which instances can be created. */
  readonly allowedZones: readonly string[];
  readonly isGlobal: boolean;
  readonly status: string | null;
  /** The range of a Serverless v2 instance, in Aurora capacity units. */
  readonly minAcus: number | null;
  readonly maxAcus: number | null;
  /**
   * `flattened` means that the list of members was reduced to text, and `ambiguous` that a plan has
   * an instance that may belong to this cluster or to another.
   */
  readonly members: 'listed' | 'absent' | 'flattened' | 'ambiguous';
  readonly memberIdentifiers: readonly string[];
}

/** An instance, or a cluster's member. */
export interface InstanceEntry extends Scope {
  readonly identifier: string;
  readonly cluster: string | null;
  readonly engine: string | null;
  readonly isWriter: boolean | null;
  readonly tier: number | null;
  readonly zone: string | null;
  readonly instanceClass: string | null;
  readonly status: string | null;
  readonly settings: InstanceSettings;
  /** The values that a pending modification will set. */
  readonly pendingClass: string | null;
  readonly pendingIdentifier: string | null;
  /** The kind of Terraform output that declares the instance, if any. */
  readonly source: 'state' | 'plan' | null;
  /** `page` means that more pages follow, and `excerpt` that the entry is not from a whole list. */
  readonly coverage: 'list' | 'page' | 'excerpt';
  readonly isClusterInferred: boolean;
  /** The zones of the instance's subnet group. */
  readonly allowedZones: readonly string[];
}

/** RDS identifiers are not case-sensitive, unlike the Terraform addresses that can replace them. */
const asIdentifier = (value: unknown): string | null =>
  asText(value)?.replace(/^[a-z0-9-]+$/i, (name) => name.toLowerCase()) ?? null;

function toScope(arn: unknown, zone: unknown): Scope {
  const [, , , region, account] = asText(arn)?.split(':') ?? [];
  const regionOf = (text: unknown) => /^[a-z]{2,4}(-[a-z]+){1,2}-\d+/.exec(asText(text) ?? '')?.[0];
  return {
    region: regionOf(zone) ?? regionOf(region) ?? null,
    accountHash: account ? hashText(account) : null,
  };
}

function asTier(value: unknown): number | null {
  const tier = asNumber(value);
  return tier !== null && Number.isInteger(tier) && tier <= MAX_TIER ? tier : null;
}

/** Also reads "@{Key=value; Other=value}", which `ConvertTo-Json` writes at its depth limit. */
function asMember(value: unknown): JsonObject {
  if (typeof value !== 'string' || !value.startsWith('@{')) return asObject(value);
  const pairs = value.slice(2, -1).split('; ');
  return Object.fromEntries(pairs.map((pair) => pair.split('=')));
}

export function toInstanceEntries(object: JsonObject): readonly InstanceEntry[] {
  const identifier = asIdentifier(object['DBInstanceIdentifier']);
  if (identifier === null) return [];
  const subnets = asList(asObject(object['DBSubnetGroup'])['Subnets']);
  const pending = asMember(object['PendingModifiedValues']);
  const entry: InstanceEntry = {
    ...toScope(object['DBInstanceArn'], object['AvailabilityZone']),
    identifier,
    cluster: asIdentifier(object['DBClusterIdentifier']),
    engine: asKeyword(object['Engine']),
    isWriter: asBoolean(object['IsClusterWriter']),
    tier: asTier(object['PromotionTier']),
    zone: asText(object['AvailabilityZone']),
    instanceClass: asText(object['DBInstanceClass']),
    status: asKeyword(object['DBInstanceStatus']),
    settings: readSettings(object),
    pendingClass: asText(pending['DBInstanceClass']),
    pendingIdentifier: asIdentifier(pending['DBInstanceIdentifier']),
    source: null,
    coverage: 'list',
    isClusterInferred: false,
    allowedZones: subnets.flatMap(
      (subnet) => asText(asObject(asObject(subnet)['SubnetAvailabilityZone'])['Name']) ?? [],
    ),
  };
  return [entry];
}

export function toClusterEntry(
  object: JsonObject,
): readonly [ClusterEntry, readonly InstanceEntry[]] {
  const identifier = asIdentifier(object['DBClusterIdentifier']);
  const listed = object['DBClusterMembers'] ?? null;
  const members = asList(listed).flatMap((member) =>
    toInstanceEntries({ ...asMember(member), DBClusterIdentifier: identifier }),
  );
  const listState = members.length < asList(listed).length ? 'flattened' : 'listed';
  const scope = toScope(object['DBClusterArn'], asList(object['AvailabilityZones'])[0]);
  const scaling = asMember(object['ServerlessV2ScalingConfiguration']);
  const cluster: ClusterEntry = {
    ...scope,
    identifier,
    engine: asKeyword(object['Engine']),
    engineMode: asKeyword(object['EngineMode']),
    isMultiAz: asBoolean(object['MultiAZ']),
    allowedZones: asList(object['AvailabilityZones']).flatMap(
      (zones) => asText(zones)?.split(' ') ?? [],
    ),
    isGlobal: ['GlobalClusterIdentifier', 'GlobalWriteForwardingStatus'].some(
      (key) => asText(object[key]) !== null,
    ),
    status: asKeyword(object['Status']),
    minAcus: asNumber(scaling['MinCapacity']),
    maxAcus: asNumber(scaling['MaxCapacity']) || null,
    memberIdentifiers: members.map((member) => member.identifier),
    members: listed === null ? 'absent' : listState,
  };
  return [cluster, members.map((member) => ({ ...member, ...scope }))];
}
