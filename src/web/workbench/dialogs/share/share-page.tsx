import { saveStandalonePage } from '../../export/save-page.ts';
import { promptOpenFile } from '../../header/scenario-files.ts';
import { usePage } from '../../hooks/page.ts';
import { Button } from '../../kit/button.tsx';
import styles from './share.module.css';

/** The run as a page that needs nothing else; and the way back from such a file. */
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
