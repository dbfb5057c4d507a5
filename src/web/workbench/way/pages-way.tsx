import { useEffect, useRef } from 'react';
import { groupOfPage } from '../../../lessons/questions/newest-page.ts';
import type { ClusterView, GroupView, HostView } from '../../../sim/aurora/view/view.ts';
import type { Value } from '../../../sim/database/ids.ts';
import { parseExplainRows, type VisitedPage } from '../../../sim/database/reads/explain.ts';
import { schemaVersionOf } from '../../../sim/database/statements/schema.ts';
import { nodeStatusWithSegments } from '../../../status/components/copies.ts';
import { findHostView } from '../../../status/components/machines.ts';
import { formatCount } from '../../../text/format.ts';
import { useView } from '../hooks/page.ts';
import { useLeafSchemas } from '../hooks/use-leaf-schemas.ts';
import { Trouble } from '../kit/glyphs/standing.tsx';
import styles from './way.module.css';
import { StepList, StepListItem, To } from './way.tsx';

/** The nodes that have a copy of a group. */
const hostsOf = (view: ClusterView, { segments }: GroupView): readonly HostView[] =>
  segments.flatMap(({ host }) => findHostView(view, host) ?? []);

const cachesOf = ({ instances }: ClusterView, page: number): readonly string[] =>
  instances.filter(({ cache }) => cache.some((held) => held.page === page)).map(({ id }) => id);

/** What an EXPLAIN has answered. */
export const ExplainRowLocation = ({ rows }: { readonly rows: readonly (readonly Value[])[] }) => (
  <RowLocation pages={parseExplainRows(rows)} />
);

/** Where the rows of a statement are: their pages, who stores these, and who has them in memory now. */
export function RowLocation({ pages }: { readonly pages: readonly VisitedPage[] }) {
  const view = useView();
  const place = useRef<HTMLDivElement>(null);
  // This code may have come after the answer was given its place.
  useEffect(() => {
    // Browsers differ in whether it gives anything back, which React would take for something to call.
    place.current?.scrollIntoView({ block: 'nearest' });
  }, []);
  const leaves = pages.filter(({ kind }) => kind === 'leaf');
  const [leaf, other] = leaves;
  if (!view || !leaf) return null;
  const branches = pages.filter(({ kind }) => kind === 'branch');
  return (
    <div ref={place}>
      {other ? (
        <ManyPages leaves={leaves} view={view} />
      ) : (
        <OnePage leaf={leaf} branches={branches} view={view} />
      )}
    </div>
  );
}

interface OnePageProps {
  readonly leaf: VisitedPage;
  readonly branches: readonly VisitedPage[];
  readonly view: ClusterView;
}

function OnePage({ leaf, branches, view }: OnePageProps) {
  const group = groupOfPage({ view }, leaf.page);
  const altered = useLeafSchemas().find(({ page }) => page === leaf.page);
  const caches = cachesOf(view, leaf.page);
  return (
    <StepList label="Row location">
      {branches.length > 0 ? (
        <StepListItem title="B+tree path">
          <p className={styles['things']}>
            {branches.map(({ page }) => (
              <To key={page} kind="page" id={page}>
                page {page}
              </To>
            ))}
          </p>
        </StepListItem>
      ) : null}
      <StepListItem
        title={
          <To kind="page" id={leaf.page}>
            Page {leaf.page}
          </To>
        }
      >
        <Rows leaf={leaf} />
        {altered ? (
          <p>
            Schema version {altered.version} of {schemaVersionOf(altered.table.schema)}
          </p>
        ) : null}
      </StepListItem>
      {group ? (
        <StepListItem
          title={
            <To kind="group" id={group.id}>
              PG {group.id}
            </To>
          }
        >
          <p className={styles['things']}>
            {hostsOf(view, group).map((host) => (
              <To key={host.id} kind="node" id={host.id} mark>
                {host.id} <Trouble of={nodeStatusWithSegments(view, host)} />
              </To>
            ))}
          </p>
        </StepListItem>
      ) : null}
      <StepListItem title={caches.length > 0 ? 'Cached on' : 'Not in any buffer cache'}>
        <p className={styles['things']}>
          {caches.map((id) => (
            <To key={id} kind="instance" id={id} mark>
              {id}
            </To>
          ))}
        </p>
      </StepListItem>
    </StepList>
  );
}

const Rows = ({ leaf: { rows, transaction } }: Pick<OnePageProps, 'leaf'>) =>
  transaction === null ? (
    <p>The row does not exist. It would be stored on this page.</p>
  ) : (
    <p>
      {formatCount(rows ?? 0, 'row')}, last written by{' '}
      <To kind="transaction" id={transaction}>
        transaction {transaction}
      </To>
    </p>
  );

interface ManyPagesProps {
  readonly leaves: readonly VisitedPage[];
  readonly view: ClusterView;
}

function ManyPages({ leaves, view }: ManyPagesProps) {
  const schemas = new Map(useLeafSchemas().map((each) => [each.page, each]));
  const [altered] = leaves.flatMap(({ page }) => schemas.get(page) ?? []);
  return (
    <table className={styles['rows']}>
      {altered ? (
        <caption>The latest schema version is v{schemaVersionOf(altered.table.schema)}.</caption>
      ) : null}
      <thead>
        <tr>
          <th scope="col">{formatCount(leaves.length, 'page')}</th>
          <th scope="col">Rows</th>

          <th scope="col">Group</th>
          <th scope="col">Cached on</th>
        </tr>
      </thead>
      <tbody>
        {leaves.map(({ page, rows }) => (
          <tr key={page}>
            <td>
              <To kind="page" id={page}>
                page {page}
              </To>
            </td>
            <td>
              {rows}
              {schemas.has(page) ? ` in v${schemas.get(page)?.version}` : null}
            </td>

            <td>PG {groupOfPage({ view }, page)?.id}</td>
            <td>{cachesOf(view, page).join(' ')}</td>
          </tr>
        ))}
      </tbody>
    </table>
  );
}
