import type { RunAction } from '../../analysis/account/actions/action.ts';
import { appliedActions } from '../../analysis/account/actions/list-actions.ts';
import { describeActWithTime } from '../../scenario/acts/acts.ts';
import { rateLinkLength } from '../../scenario/links/link.ts';
import type { Run } from '../../scenario/run.ts';
import type { Position } from '../../sim/engine/time.ts';
import { formatCount, formatList, formatNumber } from '../../text/format.ts';
import { formatClockTime } from '../../text/time.ts';
import { usePage } from '../kit/hooks/page.ts';
import styles from './share.module.css';

const MAX_LISTED_ACTS = 12;

interface LinkContentsProps {
  readonly link: string;
  readonly run: Run;
  readonly title: string;
  readonly at: Position | null;
  /** Labels for the optional state that the link includes, such as "speed". */
  readonly extras: readonly string[];
}

/** Shows what a link contains, as a sentence and as JSON. */
export function LinkContents({ link, run, title, at, extras }: LinkContentsProps) {
  const { player } = usePage();
  const { scenario, seed, interventions } = run;
  const actions = appliedActions(run);
  const describeAction = ({ interventions: [first, ...rest] }: RunAction) =>
    first &&
    describeActWithTime(first.act, first.at.timeUs, player.writerAt(first.at)) +
      (rest.length > 0 ? `, with ${formatCount(rest.length, 'more step')}` : '');
  const linkLength = rateLinkLength(link);
  const contents = [
    `the scenario “${scenario.title}”`,
    `seed ${seed}`,
    formatCount(actions.length, 'action'),
    ...extras.map((name) => `the ${name}`),
    ...(title ? [`the title “${title}”`] : []),
    ...(at ? [`the start time ${formatClockTime(at.timeUs)}`] : []),
  ];
  return (
    <details className={styles['contents']}>
      <summary>What is in this link?</summary>
      <p>It holds {formatList(contents)}.</p>
      <p>
        {formatCount(linkLength.characters, 'character')}. {linkLength.advice}
      </p>
      <ol>
        {actions.slice(0, MAX_LISTED_ACTS).map((action) => (
          <li key={action.number}>{describeAction(action)}</li>
        ))}
        {actions.length > MAX_LISTED_ACTS ? (
          <li key="more">and {formatNumber(actions.length - MAX_LISTED_ACTS)} more</li>
        ) : null}
      </ol>
      <pre translate="no" tabIndex={0}>
        {JSON.stringify({ scenario: scenario.id, seed, interventions, at, title }, null, 1)}
      </pre>
    </details>
  );
}
