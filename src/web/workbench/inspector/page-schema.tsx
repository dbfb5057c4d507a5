import type { PageNo } from '../../../sim/database/ids.ts';
import { schemaVersionOf } from '../../../sim/database/statements/schema.ts';
import { formatList } from '../../../text/format.ts';
import { useLeafSchemas } from '../hooks/use-leaf-schemas.ts';
import { KeyFigures } from './facts/fact-list.tsx';
import styles from './inspector.module.css';

/**
 * For a leaf page of an altered table, shows its schema version and how many of the table's pages
 * have been upgraded.
 */
export function PageSchemaVersion({ page }: { readonly page: PageNo }) {
  const all = useLeafSchemas();
  const leaf = all.find((each) => each.page === page);
  if (!leaf) return null;
  const { table, version, missingColumns } = leaf;
  const newest = schemaVersionOf(table.schema);
  const leaves = all.filter((each) => each.table === table);
  const upgraded = leaves.filter((each) => each.version === newest);
  return (
    <>
      <div className={styles['explanation']}>
        <p className={styles['description']}>
          {missingColumns.length === 0
            ? `The rows on this page have every column of ${table.name}.`
            : `The ${table.name} rows on this page are stored without ${formatList(missingColumns)}. Reads fill in the missing values, and the next write upgrades the page to the latest schema.`}
        </p>
      </div>
      <KeyFigures
        facts={[
          { label: 'Schema version', value: `${version} of ${newest}` },
          { label: `Pages at version ${newest}`, value: `${upgraded.length} of ${leaves.length}` },
        ]}
      />
    </>
  );
}
