import { useState } from 'react';
import { isSavedPage } from '../../app/browser/site.ts';
import { Button } from '../kit/button.tsx';
import { usePage } from '../kit/hooks/page.ts';
import { saveStandalonePage } from './export/save-page.ts';
import { SelectRow } from './form-rows.tsx';
import { showsRun } from './outputs/coverage.ts';
import { isPlainRun } from './outputs/saved-screen.ts';
import { promptOpenFile } from './run-file.ts';
import styles from './share.module.css';
import type { ShareLinkTabProps } from './share-link.tsx';
import { RunUserData, ScreenUserData, TourUserData } from './user-data.tsx';

const SUBJECTS = [
  ['screen', 'this screen'],
  ['run', 'only the run, in a smaller file'],
] as const;

/** The Web page tab. Saves the screen or a tour as a self-contained HTML file, or opens a saved file. */
export function ShareWebPageTab({ shared }: ShareLinkTabProps) {
  const page = usePage();
  const [chosen, choose] = useState<'screen' | 'run'>('screen');
  const route = page.links.currentRoute();
  const hasChoice = !shared && !isSavedPage() && showsRun(route) && !isPlainRun(route);
  return (
    <>
      <p className={styles['description']}>
        {`Save this ${shared ? 'tour' : chosen} as a single HTML file that plays in any browser, even offline.`}
      </p>
      {hasChoice ? (
        <SelectRow label="Shows" options={SUBJECTS} selected={chosen} onChange={choose} />
      ) : null}
      {shared ? (
        <TourUserData tour={shared.tour} />
      ) : chosen === 'run' ? (
        <RunUserData />
      ) : (
        <ScreenUserData />
      )}
      <div className={styles['actions']}>
        <Button
          kind="primary"
          onClick={() => void saveStandalonePage(page.app, shared ? { tour: shared.tour } : chosen)}
        >
          Save web page
        </Button>
        <Button onClick={() => promptOpenFile(page)}>Open a file</Button>
      </div>
    </>
  );
}
