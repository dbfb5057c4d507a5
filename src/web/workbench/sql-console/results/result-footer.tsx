import { useState } from 'react';
import { hasSteps } from '../../../../app/stepper/steppable.ts';
import type { SqlHistoryEntry, SqlOutcome } from '../../../../app/store/app-store.ts';
import type { Act, Intervention } from '../../../../sim/aurora/intervention.ts';
import { usePage, useRunSummary } from '../../../kit/hooks/page.ts';
import { LinkButton } from '../../../kit/link-button.tsx';
import { TermText } from '../../../kit/term-text.tsx';
import styles from '../sql-console.module.css';
import { briefCostText, costText, mysqlDifferenceText } from './cost-text.ts';
import { ResultDetails } from './result-details.tsx';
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
