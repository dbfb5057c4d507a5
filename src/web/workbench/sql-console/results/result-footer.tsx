import { useState } from 'react';
import { groupOfPage } from '../../../../analysis/requests/row/latest-page.ts';
import { hasSteps } from '../../../../app/stepper/steppable.ts';
import type { SqlHistoryEntry, SqlOutcome } from '../../../../app/store/app-store.ts';
import type { Act, Intervention } from '../../../../sim/aurora/intervention.ts';
import type { ClusterView } from '../../../../sim/aurora/view/view.ts';
import { formatCount, plural } from '../../../../text/format.ts';
import { useClusterView, useIsEmbedded, usePage, useRunSummary } from '../../../kit/hooks/page.ts';
import { LinkButton } from '../../../kit/link-button.tsx';
import { TermText } from '../../../kit/term-text.tsx';
import { RowLocation } from '../../lineage/row-location.tsx';
import { EntityLink } from '../../lineage/step-list.tsx';
import styles from '../sql-console.module.css';
import { briefCostText, costText, mysqlDifferenceText } from './cost-text.ts';
import type { SqlResultOutcome } from './result-summary.tsx';
import { useIsHeldUp } from './statement-wait.tsx';

/** Kept outside React, so that details stay open when the user follows a link to another tab and returns. */
const expanded = new WeakSet<SqlOutcome>();

/** The count is unknown after an error, which skips the remaining statements. */
const countStatementsRun = ({ outcome }: SqlHistoryEntry, act: Act): number | undefined =>
  act.op === 'sql' && outcome.kind === 'result' ? act.statements.length : undefined;

/**
 * Shows a statement's cost and its links. It is empty for text that is not part of the run, such as a
 * syntax error or an undone statement.
 */
export function ResultFooter({ entry }: { readonly entry: SqlHistoryEntry }) {
  const { sqlRunner } = usePage();
  const { outcome } = entry;
  // An entry is listed before its statement joins the run, and does not change while it waits.
  const intervention = useRunSummary(() => sqlRunner.interventionOf(entry.id));
  const [isOpen, setOpen] = useState(expanded.has(outcome));
  if (!intervention) return null;
  const toggle = (): void => {
    if (isOpen) expanded.delete(outcome);
    else expanded.add(outcome);
    setOpen(!isOpen);
  };
  const cost = outcome.kind === 'waiting' ? undefined : outcome.cost;
  const statementCount = countStatementsRun(entry, intervention.act);
  const hasDetails = cost && cost.records + cost.pagesFromCache + cost.pagesFromStorage > 0;
  return (
    <>
      {cost ? (
        <p className={styles['summary']}>
          <TermText text={(isOpen ? costText : briefCostText)(cost, statementCount)} />{' '}
          {outcome.kind === 'result' ? mysqlDifferenceText(cost, outcome.mysqlShortcuts) : null}
        </p>
      ) : null}
      <div className={styles['links']} data-result-links>
        <StepButton entry={entry} intervention={intervention} />
        {hasDetails ? (
          <LinkButton aria-expanded={isOpen} onClick={toggle}>
            Details
          </LinkButton>
        ) : null}
      </div>
      {isOpen && outcome.kind === 'result' ? <ResultDetails result={outcome} /> : null}
    </>
  );
}

/** Opens a typed statement in the stepper. */
function StepButton({
  entry,
  intervention,
}: {
  entry: SqlHistoryEntry;
  intervention: Intervention;
}) {
  const { stepThrough } = usePage();
  const { act } = intervention;
  const isHeldUp = useIsHeldUp(act.op === 'sql' ? act.session : 0);
  const isShown = (entry.outcome.kind !== 'waiting' || isHeldUp) && hasSteps(act);
  if (!isShown) return null;
  return (
    <LinkButton id={`step-through-${entry.id}`} onClick={() => void stepThrough(intervention)}>
      Step through it
    </LinkButton>
  );
}

/** Leads from a result to its transaction and its pages. An embed has no inspector to show them in. */
function ResultDetails({ result }: { readonly result: SqlResultOutcome }) {
  const view = useClusterView();
  const hasInspector = !useIsEmbedded();
  const { txn } = result.response;
  // An EXPLAIN shows its pages as its result.
  const location = view && !result.tables.at(-1)?.isExplain && rowLocationText(result, view);
  return (
    <>
      {txn !== null && hasInspector ? (
        <p className={styles['summary']}>
          Committed as <EntityLink kind="transaction" id={txn} />.
        </p>
      ) : null}
      {location ? <p className={styles['summary']}>{location}</p> : null}
      {location && hasInspector ? <RowLocation pages={result.pages} /> : null}
    </>
  );
}

function rowLocationText({ pages, tables }: SqlResultOutcome, view: ClusterView): string | null {
  const leaves = pages.filter(({ kind }) => kind === 'leaf');
  const [leaf, other] = leaves;
  if (!leaf) return null;
  if (other) return `Matching rows can be on ${formatCount(leaves.length, 'page')}.`;
  const group = groupOfPage({ view }, leaf.page);
  const locationText = `on page ${leaf.page}${group ? `, in protection group ${group.id}` : ''}.`;
  if (leaf.transaction === null) return `A matching row would be ${locationText}`;
  return `${plural(Math.max(1, tables[0]?.rows.length ?? 0), 'The row is', 'The rows are')} ${locationText}`;
}
