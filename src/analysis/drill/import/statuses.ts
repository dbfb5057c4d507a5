/** Classifies the statuses of clusters and instances (AWS documentation: Viewing cluster status). */

/** The database is running, or will be again after an operation that leaves its topology alone. */
const WORKING =
  /^(available|backing-up|backtracking|configuring-.*|converting-to-vpc|maintenance|modifying|moving-to-vpc|rebooting|renaming|resetting-master-credentials|storage-optimization|update-iam-db-auth|upgrading)$/;

/** The database will not become available by itself. */
const LOST = /^(delet|failed|incompatible-|inaccessible-|insufficient-capacity|restore-error)/;

/** Any other status, such as `creating`, `stopped` or one that AWS adds later, is `unsettled`. */
export function classifyStatus(status: string | null): 'working' | 'lost' | 'unsettled' | null {
  if (status === null) return null;
  if (WORKING.test(status)) return 'working';
  return LOST.test(status) ? 'lost' : 'unsettled';
}
