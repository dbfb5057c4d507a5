import { useEffect, useState } from 'react';
import type { Summary } from '../../../analysis/account/account.ts';
import { SIMULATED_CLUSTER_LABEL } from '../../../text/simulated-cluster.ts';
import { usePage } from '../../kit/hooks/page.ts';
import styles from '../share.module.css';
import { findLinkSummary } from './link-summary.ts';

/** Shows the sender the summary that the link opens with, if it has one. */
export function SummaryPreview({ link }: { readonly link: string }) {
  const { playing } = usePage();
  const [summary, setSummary] = useState<Summary | null>(null);
  useEffect(() => {
    let isCurrent = true;
    void findLinkSummary(playing, link).then((found) => isCurrent && setSummary(found));
    return () => {
      isCurrent = false;
    };
  }, [playing, link]);
  return (
    <div aria-live="polite">
      {summary ? (
        <figure className={styles['summary']}>
          <figcaption>The recipient reads:</figcaption>
          <blockquote>
            <p>{SIMULATED_CLUSTER_LABEL}</p>
            <strong>{summary.headline}</strong>
            {summary.caveat ? <p>{summary.caveat}</p> : null}
          </blockquote>
        </figure>
      ) : null}
    </div>
  );
}
