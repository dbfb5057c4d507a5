/**
 * The screen that shows one question at a time. The questions are defined in `src/lessons`,
 * and the `QuestionController` runs them. React renders when the caption changes, while the canvas
 * follows the player directly.
 */

import { type ReactNode, useEffect, useRef } from 'react';
import { useStore } from 'zustand';
import { questionScreenTitle } from '../../lessons/course/question-text.ts';
import { type LessonName, lessonKindOf } from '../../lessons/names.ts';
import { HOME_PLACE } from '../frame/place.ts';
import { Picture, Stage } from '../frame/screen.tsx';
import { useAppState, usePage } from '../kit/hooks/page.ts';
import { LessonBar } from '../screen/lesson-bar.tsx';
import { lessonPlace } from '../screen/lesson-place.ts';
import { PictureFrame } from '../screen/screen-frame.tsx';
import { type ScreenContent, useScreenExport } from '../screen/use-screen-export.ts';
import { usePreloadNext } from './navigation.ts';
import { Caption } from './question-caption.tsx';
import styles from './questions.module.css';
import { useQuestionContent } from './use-question-content.ts';
import { useQuestionPicture } from './use-question-picture.ts';

/** These lessons have a paragraph, tools or sliders in their captions. */
const hasTallCaption = (name: LessonName): boolean =>
  name === 'odds' || lessonKindOf(name) !== 'question';

/** `view` takes the place of the question's picture. */
export function QuestionScreen({ view }: { readonly view?: ReactNode }) {
  const { questions, store, links } = usePage();
  const isStatusOnly = useStore(links.tours.replacesControls);
  // A puzzle cannot be solved without the hints and buttons that presentation mode hides.
  const isPresenting = useAppState((state) => state.presenting && state.screen.kind !== 'puzzle');
  const container = useRef<HTMLDivElement>(null);
  const host = useQuestionPicture(container, isPresenting);
  const content = useQuestionContent();
  const { name, isAnswered } = content;
  usePreloadNext(name);
  usePageTitle(name === 'lose' ? questionScreenTitle(name) : null);
  useEffect(() => {
    if (isAnswered && name === store.getState().lesson) questions.markFinished();
  }, [isAnswered, name, questions, store]);
  return (
    <PictureFrame
      // The first screen comes here only by zooming, which is no part of the story.
      place={
        lessonKindOf(name) === 'first' ? HOME_PLACE : lessonPlace(name, content.chapter?.title)
      }
      className={styles['page']}
      data-tall-caption={hasTallCaption(name) || undefined}
      data-presenting={isPresenting || undefined}
      data-wall={isPresenting || undefined}
      data-status-only={isStatusOnly || undefined}
    >
      <Stage>
        <Picture className={styles['picture']}>
          <div ref={container} className={styles['canvas']} inert={Boolean(view)} />
          {view ? (
            <div
              className={styles['view']}
              data-lesson-view
              data-answered={isAnswered || undefined}
            >
              {view}
            </div>
          ) : (
            <PictureExport picture={host} says={content.headline} />
          )}
        </Picture>
        <Caption content={content} />
      </Stage>
      {isStatusOnly ? null : <LessonBar />}
    </PictureFrame>
  );
}

/** Names the tab, and so a bookmark or a shared link, after the screen. Null keeps the site's title. */
function usePageTitle(title: string | null): void {
  useEffect(() => {
    if (title === null) return;
    const before = document.title;
    document.title = `${title} in Amazon Aurora: Redoscope`;
    return () => {
      document.title = before;
    };
  }, [title]);
}

/** Offers the picture to Share and to the console API. A view offers its own. */
function PictureExport(content: ScreenContent) {
  useScreenExport(() => content);
  return null;
}
