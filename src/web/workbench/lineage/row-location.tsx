import { groupOfPage } from '../../../analysis/requests/row/latest-page.ts';
import type { ClusterView, GroupView, HostView } from '../../../sim/aurora/view/view.ts';
import type { Value } from '../../../sim/database/ids.ts';
import type { VisitedPage } from '../../../sim/database/reads/explain.ts';
import { parseExplainRows } from '../../../sim/database/reads/parse-explain.ts';
import { schemaVersionOf } from '../../../sim/database/statements/schema.ts';
import { nodeStatusWithSegments } from '../../../status/components/node-with-segments.ts';
import { findHostView } from '../../../status/components/nodes.ts';
import { formatCount } from '../../../text/format.ts';
import { ColumnHeads } from '../../kit/column-heads.tsx';
import { UnhealthyStatusBadge } from '../../kit/glyphs/status-badge.tsx';
import { useClusterView } from '../../kit/hooks/page.ts';
import { revealOnMount } from '../../kit/mount-refs.ts';
import { useLeafSchemas } from '../hooks/use-leaf-schemas.ts';
import styles from './step-list.module.css';
import { EntityLink, StepList, StepListItem } from './step-list.tsx';

const hostsOf = (view: ClusterView, { segments }: GroupView): readonly HostView[] =>
  segments.flatMap(({ host }) => findHostView(view, host) ?? []);

const instancesCaching = ({ instances }: ClusterView, page: number): readonly string[] =>
  instances.filter(({ cache }) => cache.some((cached) => cached.page === page)).map(({ id }) => id);

export const ExplainRowLocation = ({ rows }: { readonly rows: readonly (readonly Value[])[] }) => (
  <RowLocation pages={parseExplainRows(rows)} />
);

/**
 * Shows where a statement's rows are: their pages, the nodes that store those pages, and the
 * instances that cache them.
 */
export function RowLocation({ pages }: { readonly pages: readonly VisitedPage[] }) {
  const view = useClusterView();
  const leaves = pages.filter(({ kind }) => kind === 'leaf');
  const [leaf, secondLeaf] = leaves;
  if (!view || !leaf) return null;
  const branches = pages.filter(({ kind }) => kind === 'branch');
  return (
    // Expanding a result can push its details out of view.
    <div ref={revealOnMount}>
      {secondLeaf ? (
        <PageLocationTable leaves={leaves} view={view} />
      ) : (
        <SinglePageLocation leaf={leaf} branches={branches} view={view} />
      )}
    </div>
  );
}

interface SinglePageLocationProps {
  readonly leaf: VisitedPage;
  readonly branches: readonly VisitedPage[];
  readonly view: ClusterView;
}

function SinglePageLocation({ leaf, branches, view }: SinglePageLocationProps) {
  const group = groupOfPage({ view }, leaf.page);
  const leafSchema = useLeafSchemas().find(({ page }) => page === leaf.page);
  const cachingInstances = instancesCaching(view, leaf.page);
  return (
    <StepList label="Row location">
      {branches.length > 0 ? (
        <StepListItem title="B+tree path">
          <p className={styles['entities']}>
            {branches.map(({ page }) => (
              <EntityLink key={page} kind="page" id={page} />
            ))}
          </p>
        </StepListItem>
      ) : null}
      <StepListItem
        title={
          <EntityLink kind="page" id={leaf.page}>
            Page {leaf.page}
          </EntityLink>
        }
      >
        <LeafRowSummary leaf={leaf} />
        {leafSchema ? (
          <p>
            Schema version {leafSchema.version} of {schemaVersionOf(leafSchema.table.schema)}
          </p>
        ) : null}
      </StepListItem>
      {group ? (
        <StepListItem title={<EntityLink kind="group" id={group.id} />}>
          <p className={styles['entities']}>
            {hostsOf(view, group).map((host) => (
              <EntityLink key={host.id} kind="node" id={host.id}>
                {host.id} <UnhealthyStatusBadge status={nodeStatusWithSegments(view, host)} />
              </EntityLink>
            ))}
          </p>
        </StepListItem>
      ) : null}
      <StepListItem title={cachingInstances.length > 0 ? 'Cached on' : 'Not in any buffer cache'}>
        <p className={styles['entities']}>
          {cachingInstances.map((id) => (
            <EntityLink key={id} kind="instance" id={id} />
          ))}
        </p>
      </StepListItem>
    </StepList>
  );
}

const LeafRowSummary = ({ leaf: { rows, transaction } }: Pick<SinglePageLocationProps, 'leaf'>) =>
  transaction === null ? (
    <p>The row does not exist. It would be stored on this page.</p>
  ) : (
    <p>
      {formatCount(rows ?? 0, 'row')}, last written by{' '}
      <EntityLink kind="transaction" id={transaction} />
    </p>
  );

function PageLocationTable({
  leaves,
  view,
}: {
  leaves: readonly VisitedPage[];
  view: ClusterView;
}) {
  const schemas = new Map(useLeafSchemas().map((each) => [each.page, each]));
  const [leafSchema] = leaves.flatMap(({ page }) => schemas.get(page) ?? []);
  return (
    <table className={styles['rows']}>
      {leafSchema ? (
        <caption>The latest schema version is v{schemaVersionOf(leafSchema.table.schema)}.</caption>
      ) : null}
      <ColumnHeads names={[formatCount(leaves.length, 'page'), 'Rows', 'Group', 'Cached on']} />
      <tbody>
        {leaves.map(({ page, rows }) => (
          <tr key={page}>
            <td>
              <EntityLink kind="page" id={page} />
            </td>
            <td>
              {rows}
              {schemas.has(page) ? ` in v${schemas.get(page)?.version}` : null}
            </td>

            <td>Group {groupOfPage({ view }, page)?.id}</td>
            <td>{instancesCaching(view, page).join(' ')}</td>
          </tr>
        ))}
      </tbody>
    </table>
  );
}
