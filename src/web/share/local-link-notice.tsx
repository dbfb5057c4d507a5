import { Download } from 'lucide-react';
import type { ReactNode } from 'react';
import { reachOf } from '../../scenario/files/reach.ts';
import { Button } from '../kit/button.tsx';
import { usePage } from '../kit/hooks/page.ts';
import { saveStandalonePage } from './export/save-page.ts';
import type { PageSubject } from './outputs/saved-screen.ts';
import styles from './share.module.css';

/** Returns null if anyone can open the link. */
export function describeReach(link: string): string | null {
  if (link.startsWith('#')) return 'This link has no web address.';
  return {
    public: null,
    network: 'Only devices on your network can open this link.',
    computer: 'Only this computer can open this link.',
  }[reachOf(link)];
}

/** Says who can open a link that is not public, and offers a file that anyone can open. */
export function LocalLinkNotice({
  link,
  subject,
  children,
}: {
  readonly link: string;
  readonly subject: PageSubject;
  readonly children: ReactNode;
}) {
  const page = usePage();
  const reach = describeReach(link);
  if (reach === null) return null;
  return (
    <div className={styles['local']}>
      <p>
        <strong>{reach}</strong> Send others a web page, or have them paste the link into their own
        Redoscope.
      </p>
      {children}
      <Button icon={Download} onClick={() => void saveStandalonePage(page.app, subject)}>
        Save as a web page
      </Button>
    </div>
  );
}
