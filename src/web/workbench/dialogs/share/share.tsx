/**
 * The Share dialog has one tab per output format, each in its own file in this folder. The tabs
 * build their forms from `form-rows.tsx`. Images, tables and traces are generated in the `export`
 * folder, and videos in the `video` folder.
 */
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

/** Shares the run as a link, an image, data, a video, an embed or a standalone web page. */
export function ShareDialog() {
  const { player, store } = usePage();
  const [tab, setTab] = useState<ShareTab>(store.getState().shareTab);
  const [visited, setVisited] = useState<ReadonlySet<ShareTab>>(new Set([tab]));
  // Pause while the dialog is open so that "this moment" stays fixed. Playback resumes on close.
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
        // Keep visited tabs mounted so that they retain their settings.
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
