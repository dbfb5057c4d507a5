/**
 * Recognizes the AWS CLI's output by its structure. `--query`, jq and PowerShell all change the
 * nesting, so a database can be at any depth. Templates and API requests use the same keys, so its
 * place and the types of its values must be those of an output too.
 */
import { isRecord } from '../../../base/json-values.ts';
import { asText, type JsonObject, MAX_DEPTH } from './json-fields.ts';
import { isTerraformOutput } from './terraform.ts';

const INSTANCE_KEYS = ['DBInstanceClass', 'AvailabilityZone', 'PromotionTier', 'IsClusterWriter'];
/** Snapshots and backups repeat the keys of the database that they were taken from. */
const BACKUP_KEYS = ['DBSnapshotIdentifier', 'DBClusterSnapshotIdentifier', 'RestoreWindow'];
const RESPONSE_ONLY_KEYS = [
  ...['DBClusterMembers', 'DBClusterArn'],
  ...['DBInstanceStatus', 'DBInstanceArn', 'IsClusterWriter'],
];
const REQUEST_ONLY_KEYS = ['MasterUserPassword', 'ManageMasterUserPassword', 'ApplyImmediately'];

const hasAnyKey = (object: JsonObject, keys: readonly string[]): boolean =>
  keys.some((key) => key in object);

export function classify(object: JsonObject): 'cluster' | 'instance' | 'other' {
  if (hasAnyKey(object, BACKUP_KEYS)) return 'other';
  if ('DBClusterMembers' in object) return 'cluster';
  if ('DBInstanceIdentifier' in object)
    return hasAnyKey(object, INSTANCE_KEYS) ? 'instance' : 'other';
  return 'DBClusterIdentifier' in object && 'Engine' in object ? 'cluster' : 'other';
}

/** False if a value is an expression, such as `{ "Ref": "Name" }`, or an instance has no name. */
function hasPlainValues(database: JsonObject): boolean {
  const keys = ['DBClusterIdentifier', 'Engine', ...INSTANCE_KEYS];
  if (keys.some((key) => isRecord(database[key]))) return false;
  return classify(database) === 'instance'
    ? asText(database['DBInstanceIdentifier']) !== null
    : 'DBClusterMembers' in database || !('DBInstanceClass' in database);
}

/** The keys under which the AWS CLI, or a query that a user wrote, puts a single database. */
const DATABASE_PARENT = /^(?:(?:db)?(?:cluster|instance)s?|writer|reader|value)$/i;

/** `parent` is the key that holds the database, or null for a document or an item of a list. */
function isFromOutput(database: JsonObject, parent: string | null): boolean {
  if (!hasPlainValues(database)) return false;
  if (hasAnyKey(database, RESPONSE_ONLY_KEYS)) return true;
  if (hasAnyKey(database, REQUEST_ONLY_KEYS)) return false;
  const identifier = database['DBInstanceIdentifier'] ?? database['DBClusterIdentifier'];
  return parent === null || parent === identifier || DATABASE_PARENT.test(parent);
}

/** True if a value holds an object that has the keys of a database but is not from an output. */
export function hasLookalike(value: unknown, parent: string | null = null, depth = 0): boolean {
  if (depth > MAX_DEPTH) return false;
  if (Array.isArray(value)) return value.some((item) => hasLookalike(item, null, depth + 1));
  if (!isRecord(value) || isTerraformOutput(value)) return false;
  if (classify(value) !== 'other') return !isFromOutput(value, parent);
  return Object.entries(value).some(([key, child]) => hasLookalike(child, key, depth + 1));
}
