/**
 * The Share panel of every screen. It opens with the link and the tour editor. "More options" adds
 * one tab per output format, each in its own file in this folder. The tabs build their forms from
 * `form-rows.tsx`. Images, tables and traces are generated in the `export` folder, and videos in
 * the `video` folder.
 */

import { X } from 'lucide-react';
import { Activity, type ComponentType, useEffect, useState } from 'react';
import { flushSync } from 'react-dom';
import type { AppServices } from '../../app/app.ts';
import { isSavedPage } from '../../app/browser/site.ts';
import type { ShareTab } from '../../app/store/ui-state.ts';
import { IconButton } from '../kit/button.tsx';
import { DialogClose, DialogFrame, DialogTitle } from '../kit/dialog.tsx';
import { usePage } from '../kit/hooks/page.ts';
import { lazyComponent } from '../kit/lazy-component.tsx';
import { TabList, tabPanelProps } from '../kit/tabs.tsx';
import { additionsOnScreen, coverageOf, holdsTours, type Output } from './outputs/coverage.ts';
import { PresentButton } from './present-button.tsx';
import styles from './share.module.css';
import { ShareDataTab } from './share-data.tsx';
import { ShareEmbedTab } from './share-embed.tsx';
import { AnswersLink, ShareLinkTab, type ShareLinkTabProps } from './share-link.tsx';
import { ShareWebPageTab } from './share-page.tsx';
import { SharePictureTab } from './share-picture.tsx';
import { CopyQuestion } from './tours/copy-question.tsx';
import { SubjectChoice, useShareSubject } from './tours/share-subject.tsx';
import { TourEditor } from './tours/tour-editor.tsx';

interface FormatTab {
  readonly id: Output;
  readonly title: string;
  readonly Panel: ComponentType<ShareLinkTabProps>;
}

const TABS: readonly FormatTab[] = [
  { id: 'link', title: 'Link', Panel: ShareLinkTab },
  { id: 'image', title: 'Picture', Panel: SharePictureTab },
  { id: 'data', title: 'Data', Panel: ShareDataTab },
  {
    id: 'video',
    title: 'Video',
    Panel: lazyComponent(async () => (await import('./share-video.tsx')).ShareVideoTab),
  },
  { id: 'embed', title: 'Embed', Panel: ShareEmbedTab },
  { id: 'page', title: 'Web page', Panel: ShareWebPageTab },
];

/** A saved page has neither the video encoder nor a site for an embed's preview. */
const NEEDS_SITE: readonly Output[] = ['video', 'embed'];

function offeredTabs({ links, tourDraft }: AppServices): readonly FormatTab[] {
  const route = links.currentRoute();
  const hasTour =
    links.tours.state.getState() !== null || tourDraft.state.getState().draft.moments.length > 0;
  return TABS.filter(({ id }) => !(isSavedPage() && NEEDS_SITE.includes(id))).filter(
    ({ id }) => coverageOf(id, route).kind !== 'not offered' || (hasTour && holdsTours(id)),
  );
}

/** Shows an output's form, below a note on what the output leaves out. */
function OutputForm({ id, Panel, ...props }: ShareLinkTabProps & Omit<FormatTab, 'title'>) {
  const page = usePage();
  const coverage =
    props.shared && holdsTours(id)
      ? null
      : coverageOf(id, page.links.currentRoute(), additionsOnScreen(page));
  if (coverage?.kind === 'not offered')
    return <p>This screen can be shared only as a link or a web page.</p>;
  return (
    <>
      {coverage?.kind === 'partial' ? (
        <p role="note" className={styles['note']}>
          {coverage.note}
        </p>
      ) : null}
      <Panel {...props} />
    </>
  );
}

/** Shares the screen as a link, an image, data, a video, an embed or a standalone web page. */
export function ShareDialog() {
  const page = usePage();
  const { director, store } = page;
  const { stepper } = page.playing;
  const tabs = offeredTabs(page.app);
  const { shareTab } = store.getState();
  const [tab, setTab] = useState<ShareTab>(tabs.find(({ id }) => id === shareTab)?.id ?? 'link');
  const missing = TABS.find((each) => each.id === shareTab && !tabs.includes(each));
  const subject = useShareSubject(tab === 'link');
  const tourToCopy = shareTab === 'tour' && subject.othersTour;
  const [visited, setVisited] = useState<ReadonlySet<ShareTab>>(new Set([tab]));
  const [isExpanded, setExpanded] = useState(tab !== 'link');
  // Pause while the dialog is open so that "this moment" stays fixed. Playback resumes on close.
  useEffect(() => director.hold(), [director]);
  useEffect(() => {
    // Between two steps, no link would open the caption on screen.
    const settleStep = () => director.hasSteps() && director.arrive();
    settleStep();
    return stepper.subscribe(settleStep);
  }, [director, stepper]);
  useEffect(() => {
    // The screen behind the panel makes room for it (see `sandbox.module.css`). It returns to its
    // full width for the other tabs, which export the picture at its size on screen.
    document.body.toggleAttribute('data-sharing', !isExpanded);
    return () => document.body.removeAttribute('data-sharing');
  }, [isExpanded]);
  const select = (name: ShareTab): void => {
    setTab(name);
    setVisited(new Set([...visited, name]));
  };
  const expand = (): void => {
    flushSync(() => setExpanded(true));
    // The tabs replace the button that had the focus.
    document.getElementById('share-link-tab')?.focus();
  };
  return (
    <DialogFrame className={styles['card']} overlayClassName={undefined}>
      <div className={styles['head']}>
        <DialogTitle>Share</DialogTitle>
        <PresentButton shared={subject.shared} />
        <DialogClose asChild>
          <IconButton label="Close" icon={X} />
        </DialogClose>
      </div>
      {isExpanded ? (
        <TabList label="What to share" group="share" tabs={tabs} selected={tab} onSelect={select} />
      ) : null}
      {missing ? (
        <p
          role="note"
          className={styles['note']}
        >{`${missing.title} is not available for this screen.`}</p>
      ) : null}
      {tourToCopy ? <CopyQuestion tour={tourToCopy} /> : null}
      {tabs
        .filter(({ id }) => visited.has(id) && !tourToCopy)
        .map(({ id, Panel }) => (
          // Keep visited tabs mounted so that they retain their settings.
          <Activity key={id} mode={tab === id ? 'visible' : 'hidden'}>
            <div {...(isExpanded && tabPanelProps('share', id))}>
              {holdsTours(id) ? <SubjectChoice {...subject} /> : null}
              {id === 'link' && subject.selected === 'answers' ? (
                <AnswersLink />
              ) : (
                <OutputForm
                  id={id}
                  Panel={Panel}
                  isExpanded={isExpanded}
                  onExpand={expand}
                  shared={subject.shared}
                />
              )}
              {id === 'link' && subject.selected !== 'answers' ? <TourEditor /> : null}
            </div>
          </Activity>
        ))}
    </DialogFrame>
  );
}
