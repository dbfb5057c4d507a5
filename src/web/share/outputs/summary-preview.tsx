import { useStore } from 'zustand';
import { mysqlAccountStoreOf } from '../../../app/account/mysql-account-store.ts';
import { shownCaveatsOf } from '../../../app/account/shown-caveats.ts';
import { SIMULATED_CLUSTER_LABEL } from '../../../text/simulated-cluster.ts';
import { useAppState, usePage } from '../../kit/hooks/page.ts';
import { useResolved } from '../../kit/hooks/use-resolved.ts';
import styles from '../share.module.css';
import { findLinkSummary, previewOf } from './link-summary.ts';

/** Shows the sender the summary that the link opens with, if it has one. */
export function SummaryPreview({ link }: { readonly link: string }) {
  const { playing } = usePage();
  const find = () => findLinkSummary(playing, link).catch(reportError);
  const summary = useResolved(find, [playing, link]);
  const view = useAppState((state) => state.viewCaption);
  const caveats = useStore(shownCaveatsOf(playing.player), ({ picture }) => picture);
  const mysql = useStore(mysqlAccountStoreOf(playing.player));
  const preview = summary && previewOf(summary, link, view, caveats, mysql);
  return (
    <div aria-live="polite">
      {preview ? (
        <figure className={styles['summary']}>
          <figcaption>The recipient reads:</figcaption>
          <blockquote>
            <p>{SIMULATED_CLUSTER_LABEL}</p>
            <strong>{preview.headline}</strong>
            {preview.caveat ? <p>{preview.caveat}</p> : null}
          </blockquote>
        </figure>
      ) : null}
    </div>
  );
}
