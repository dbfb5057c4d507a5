import { MAX_FILE_BYTES } from '../../../scenario/files/file-size.ts';
import { err, ok, type Result } from '../../../sim/engine/result.ts';
import { DESCRIBE_CLUSTERS, DESCRIBE_INSTANCES, RUN_BOTH_COMMANDS } from '../describe-commands.ts';
import { extractInventory, hasRenamedKeys, type Inventory, isEmptyInventory } from './inventory.ts';
import { type ScannedText, scanJsonDocuments } from './json-documents.ts';
import { declaresResources, nameOtherFormat } from './other-tools.ts';
import { hasLookalike } from './output-structure.ts';

export const TOO_LARGE_MESSAGE = `The input is larger than 4 MB. Describe one cluster only: run "${DESCRIBE_CLUSTERS} --db-cluster-identifier NAME" and "${DESCRIBE_INSTANCES} --filters Name=db-cluster-id,Values=NAME".`;

const DEFECT_MESSAGES = {
  truncated: 'The JSON is incomplete: part of it was cut off, perhaps by a pager or the terminal.',
  malformed: 'The JSON is not valid: it was edited, or its lines were wrapped when it was copied.',
};

const RENAMED_KEYS_MESSAGE =
  'This JSON has no cluster or instance under the keys that AWS uses, such as DBClusterMembers and DBInstanceClass. If --query renamed or removed the keys, leave it out.';

const LOOKALIKE_MESSAGE =
  'This JSON has some of the keys that AWS uses, but not the structure of its output. It may be a template or a request. If --query renamed or removed keys, leave it out.';

/** What people paste in place of JSON, each with the cause to report. */
const WRONG_FORMATS: readonly (readonly [pattern: RegExp, cause: string])[] = [
  [/^[ \t-]*(DBClusters|DBInstances|DB\w{7,8}Identifier):/m, 'This is YAML, not JSON.'],
  [/^\|.*DescribeDB|^\+-{3}[-+]*\+\r?$/m, 'This is table output, not JSON.'],
  [/^(DBCLUSTERS|DBINSTANCES|DBCLUSTERMEMBERS)\s/m, 'This is text output, not JSON.'],
  [/^DB\w{7,8}Identifier +:/m, 'This is a PowerShell list, not JSON.'],
  [/^[ \t]*resource "aws_/m, 'This is Terraform text, not the output of "terraform show -json".'],
  [/“DB(Cluster|Instance)/, 'An editor has replaced the quotes in this JSON with curly ones.'],
];

/** Also matches the log that "terraform plan -json" prints. */
const TERRAFORM_JSON = /"((format|terraform)_version|terraform\.ui)"/;

const CLI_FAILURE =
  /Unable to locate credentials|You must specify a region|Could not connect to the endpoint|[Tt]oken has expired|Error (loading|when retrieving) (SSO )?[Tt]oken|config profile .{0,80} could not be found|aws: (\[ERROR\]|error|command not found)/;

/** Recognizes text that is a failed or wrongly formatted output, as opposed to a harmless prompt. */
function diagnoseText(text: string): string | null {
  // Repeat only the error's code, because its message can name the account and the user.
  const [, code] = /An error occurred \(([A-Za-z.]{1,60})\)/.exec(text) ?? [];
  if (code !== undefined || CLI_FAILURE.test(text))
    return `This is an error message from the AWS CLI${code ? ` (${code})` : ''}, not its output. Check your credentials, region and identifiers.`;
  return WRONG_FORMATS.find(([pattern]) => pattern.test(text))?.[1] ?? null;
}

/** Matches Terraform's output or a resource from it, which can embed the files of other tools. */
const TERRAFORM_PART = /"(?:format|terraform)_version"|"mode"\s*:\s*"(?:managed|data)"/;
/** Matches the AWS CLI's output even if it is damaged or not JSON. Its tags can name other tools. */
const CLI_PART = /\b(?:DBClusterMembers|DBInstanceStatus)"?\s*:|^DB(?:CLUSTERS|INSTANCES)\s/m;

/** Names the format of another tool's file, whether it is alone or beside a valid output. */
function findOtherFormat(text: string, scanned: ScannedText): string | null {
  const { documents, sources, remainder } = scanned;
  if (declaresResources(remainder)) return nameOtherFormat(remainder);
  const unread = sources.filter(
    (_, i) => hasLookalike(documents[i]) || isEmptyInventory(extractInventory([documents[i]])),
  );
  const isAlone = unread.length === sources.length && !CLI_PART.test(text);
  const suspects = isAlone ? [text] : unread;
  return nameOtherFormat(suspects.filter((each) => !TERRAFORM_PART.test(each)).join('\n'));
}

function diagnoseMissingDatabases(text: string, hasJson: boolean): string {
  if (text.trim() === '') return 'The input is empty.';
  if (/"DB(Clusters|Instances)"\s*:\s*"|"@\{/.test(text))
    return 'ConvertTo-Json reduced the databases to text. Give it "-Depth 10", or leave it out.';
  if (/^(\[\s*\]|null)$/.test(text.trim()))
    return 'The output lists no databases. Check the region and the --query option.';
  if (hasJson) return RENAMED_KEYS_MESSAGE;
  return text.includes('\t') ? 'This is text output, not JSON.' : 'This is not JSON.';
}

/**
 * Reads one file or paste, which may hold the output of either command or of both. An error message
 * names the cause and the right command, and never quotes the input.
 */
export function readAwsOutput(text: string): Result<Inventory> {
  if (text.length >= MAX_FILE_BYTES) return err(TOO_LARGE_MESSAGE);
  const scanned = scanJsonDocuments(text);
  const { documents, remainder, defect } = scanned;
  const format = findOtherFormat(text, scanned);
  if (format !== null)
    return err(
      `This is ${format}, which the drill does not read. Describe the deployed cluster instead. ${RUN_BOTH_COMMANDS}`,
    );
  const cause = diagnoseText(remainder);
  if (cause !== null) return err(`${cause} ${RUN_BOTH_COMMANDS}`);
  if (defect !== null)
    return err(
      `${DEFECT_MESSAGES[defect]} Save it to a file: run "${DESCRIBE_CLUSTERS} > clusters.json" and "${DESCRIBE_INSTANCES} > instances.json".`,
    );
  if (hasLookalike(documents)) return err(`${LOOKALIKE_MESSAGE} ${RUN_BOTH_COMMANDS}`);
  const inventory = extractInventory(documents);
  if (isEmptyInventory(inventory) && TERRAFORM_JSON.test(text))
    return err(
      `This Terraform output describes no cluster that exists or is planned. Use "terraform show -json" on a state or a saved plan that has one, or use the AWS CLI. ${RUN_BOTH_COMMANDS}`,
    );
  // Otherwise, a valid output in the same input would hide that this one was not read.
  if (documents.some(hasRenamedKeys)) return err(`${RENAMED_KEYS_MESSAGE} ${RUN_BOTH_COMMANDS}`);
  // An empty list is valid output: a cluster without instances is explained when it is imported.
  const isEmptyList = /"DB(Clusters|Instances)"\s*:\s*\[\s*\]/.test(text);
  if (!isEmptyInventory(inventory) || isEmptyList) return ok(inventory);
  return err(`${diagnoseMissingDatabases(text, documents.length > 0)} ${RUN_BOTH_COMMANDS}`);
}
