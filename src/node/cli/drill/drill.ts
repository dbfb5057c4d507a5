import { createReadStream } from 'node:fs';
import { type ImportedCluster, qualifiedName } from '../../../analysis/drill/cluster.ts';
import {
  type ClusterImport,
  importClusters,
} from '../../../analysis/drill/import/import-clusters.ts';
import type { Inventory } from '../../../analysis/drill/import/inventory.ts';
import { readAwsOutput, TOO_LARGE_MESSAGE } from '../../../analysis/drill/import/read-output.ts';
import { MAX_FILE_BYTES } from '../../../scenario/files/file-size.ts';
import { decodeFileText } from '../../../scenario/files/file-text.ts';
import { formatTruncatedList } from '../../../scenario/quote.ts';
import { err, ok, type Result } from '../../../sim/engine/result.ts';
import { withEncodingHint } from '../input.ts';
import type { CommandNamed } from '../program.ts';
import { createDrillReport, type DrillReport } from './report.ts';
import { printable } from './table.ts';

const STANDARD_INPUT = '-';

/** Stops at the size limit, because the path could be an endless pipe. */
async function readBytes(path: string): Promise<Uint8Array> {
  const chunks: Buffer[] = [];
  let length = 0;
  for await (const chunk of path === STANDARD_INPUT ? process.stdin : createReadStream(path)) {
    chunks.push(chunk);
    length += chunk.length;
    if (length >= MAX_FILE_BYTES) break;
  }
  return Buffer.concat(chunks);
}

const READ_FAILURES: Readonly<Record<string, string>> = {
  ENOENT: 'There is no such file.',
  EISDIR: 'This is a directory, not a file.',
  EACCES: 'Permission to read the file was denied.',
};

async function readInventory(path: string, encoding?: string): Promise<Result<Inventory>> {
  try {
    const bytes = await readBytes(path);
    if (bytes.length >= MAX_FILE_BYTES) return err(TOO_LARGE_MESSAGE);
    const text = withEncodingHint(decodeFileText(bytes, { encoding }));
    return text.ok ? readAwsOutput(text.value) : text;
  } catch (error) {
    const problem = READ_FAILURES[(error as NodeJS.ErrnoException).code ?? ''];
    if (problem === undefined) throw error;
    return err(problem);
  }
}

function chooseCluster(
  { clusters, skipped }: ClusterImport,
  wanted: string | undefined,
): Result<ImportedCluster> {
  if (wanted === undefined && clusters.length === 1) return ok(clusters[0]);
  const choices = formatTruncatedList(
    clusters.map(({ names }) => printable(qualifiedName(names) ?? '(unnamed)')),
  );
  if (wanted === undefined)
    return err(
      `The input describes ${clusters.length} Aurora clusters. Choose one with --cluster ID: ${choices}.`,
    );
  // RDS identifiers are not case-sensitive.
  const isWanted = (identifier: string | null) =>
    identifier?.toLowerCase() === wanted.toLowerCase();
  const cluster = clusters.find(({ names }) => isWanted(qualifiedName(names)));
  if (cluster !== undefined) return ok(cluster);
  if (clusters.some(({ names }) => isWanted(names.cluster)))
    return err(
      `Several regions have a cluster of that name. Choose one with --cluster ID@REGION: ${choices}.`,
    );
  return err(
    skipped.find(({ identifier }) => isWanted(identifier))?.reason ??
      `The input has no cluster named "${printable(wanted)}". It has: ${choices}.`,
  );
}

/** Imports a cluster from the AWS CLI's output, and runs its drills. */
export async function executeDrillCommand(
  command: CommandNamed<'drill'>,
): Promise<Result<DrillReport>> {
  const inventories: Inventory[] = [];
  for (const path of new Set(command.files)) {
    const inventory = await readInventory(path, command.encoding);
    const name = path === STANDARD_INPUT ? 'Standard input' : path;
    if (!inventory.ok) return err(`${name}: ${inventory.problem}`);
    inventories.push(inventory.value);
  }
  const imported = importClusters(inventories, 'identifier');
  if (!imported.ok) return imported;
  const cluster = chooseCluster(imported.value, command.cluster);
  if (!cluster.ok) return cluster;
  const skipped = command.cluster === undefined ? imported.value.skipped : [];
  return ok(createDrillReport(cluster.value, skipped));
}
