import { Button } from '../kit/button.tsx';
import { usePage } from '../kit/hooks/page.ts';
import { saveStandalonePage } from './export/save-page.ts';
import { promptOpenFile } from './run-file.ts';
import styles from './share.module.css';

/** The Web page tab. Saves the run as a self-contained HTML file, or opens a saved file. */
export function ShareWebPageTab() {
  const page = usePage();
  return (
    <>
      <p className={styles['description']}>
        Save this run as a single HTML file that plays in any browser, even offline.
      </p>
      <div className={styles['actions']}>
        <Button kind="primary" onClick={() => void saveStandalonePage(page)}>
          Save web page
        </Button>
        <Button onClick={() => promptOpenFile(page)}>Open a file</Button>
      </div>
    </>
  );
}
