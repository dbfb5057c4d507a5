import { Activity, type ComponentType, useEffect, useState } from 'react';
import { pauseTemporarily } from '../../../../app/run/pause-temporarily.ts';
import type { ShareTab } from '../../../../app/store/ui-state.ts';
import { usePage } from '../../hooks/page.ts';
import { DialogClose, DialogFrame, DialogTitle } from '../../kit/dialog.tsx';
import { lazyComponent } from '../../kit/lazy-component.tsx';
import { Tab, TabList } from '../../kit/tabs.tsx';
import styles from './share.module.css';
import { ShareDataTab } from './share-data.tsx';
import { ShareEmbedTab } from './share-embed.tsx';
import { ShareLinkTab } from './share-link.tsx';
import { ShareWebPageTab } from './share-page.tsx';
import { SharePictureTab } from './share-picture.tsx';

const TABS = [
  ['link', 'Link', ShareLinkTab],
  ['image', 'Picture', SharePictureTab],
  ['data', 'Data', ShareDataTab],
  ['video', 'Video', lazyComponent(async () => (await import('./share-video.tsx')).ShareVideoTab)],
  ['embed', 'Embed', ShareEmbedTab],
  ['page', 'Web page', ShareWebPageTab],
] as const satisfies readonly (readonly [ShareTab, string, ComponentType])[];

/** The run to take away: as a link that is the whole of it, as a picture that stands or moves, as data, or for another page. */
export function ShareDialog() {
  const { player, store } = usePage();
  const [tab, setTab] = useState<ShareTab>(store.getState().shareTab);
  const [visited, setVisited] = useState<ReadonlySet<ShareTab>>(new Set([tab]));
  // "This moment" must not run away while the card is open; then time goes on.
  useEffect(() => pauseTemporarily(player), [player]);
  const select = (name: ShareTab): void => {
    setTab(name);
    setVisited(new Set([...visited, name]));
  };
  return (
    <DialogFrame className={styles['card']} overlayClassName={undefined}>
      <DialogTitle className="visually-hidden">Share</DialogTitle>
      <TabList label="What to share">
        {TABS.map(([id, label]) => (
          <Tab key={id} id={id} group="share" selected={tab === id} onSelect={() => select(id)}>
            {label}
          </Tab>
        ))}
      </TabList>
      {TABS.filter(([id]) => visited.has(id)).map(([id, , Panel]) => (
        // What was chosen in a tab is there again when one comes back to it.
        <Activity key={id} mode={tab === id ? 'visible' : 'hidden'}>
          <div role="tabpanel" id={`share-${id}-panel`} aria-labelledby={`share-${id}-tab`}>
            <Panel />
          </div>
        </Activity>
      ))}
      {/* Hidden unless focused or beside a QR code, because a click outside also closes the dialog. */}
      <DialogClose className={styles['close']}>Close</DialogClose>
    </DialogFrame>
  );
}
