/**
 * The screen that shows one question at a time. The questions are defined in `src/lessons/questions`,
 * and the `QuestionController` runs them. React renders when the caption changes, while the canvas
 * and the time slider follow the player directly.
 */

import { useEffect, useRef } from 'react';
import { SQL_INPUT_PX } from '../../graphics/scene/lesson-diagrams/question-viewport.ts';
import { questionOf } from '../../lessons/questions/names.ts';
import { useAppState, usePage } from '../kit/hooks/page.ts';
import { ScreenFrame, ScreenMain } from '../screen/screen-frame.tsx';
import { useScreenExport } from '../screen/use-screen-export.ts';
import { usePreloadNext } from './navigation.ts';
import { QuestionBar } from './question-bar.tsx';
import { Caption } from './question-caption.tsx';
import styles from './questions.module.css';
import { SandboxSql } from './sandbox-sql.tsx';
import { useStepKeys } from './steps/use-step-keys.ts';
import { useQuestionContent } from './use-question-content.ts';
import { useQuestionPicture } from './use-question-picture.ts';

/** The gap between the sandbox's SQL input and the picture. */
const SQL_GAP_PX = 12;

export function QuestionScreen() {
  const { store } = usePage();
  const isPresenting = useAppState((state) => state.presenting);
  const container = useRef<HTMLDivElement>(null);
  const { host, viewport, isSideways } = useQuestionPicture(container, isPresenting);
  const content = useQuestionContent();
  const { name, isAnswered, startCount } = content;
  usePreloadNext(name);
  useEffect(() => {
    if (isAnswered) store.getState().markQuestionSeen(questionOf(name));
  }, [isAnswered, name, store]);
  useStepKeys(name);
  useScreenExport(() => ({
    says: content.headline,
    displayList: () => host?.displayList() ?? [],
    snapshot: (theme) => {
      const scene = host?.snapshot(theme);
      return scene ? { ...scene, height: viewport.captionY } : null;
    },
  }));
  return (
    <ScreenFrame
      className={styles['page']}
      data-projector={isPresenting || undefined}
      data-narrow={(host && viewport.narrow) || undefined}
      data-sideways={isSideways || undefined}
    >
      <ScreenMain>
        <div ref={container} />
        {name === 'own' ? <SandboxSql bottomY={viewport.top + SQL_INPUT_PX - SQL_GAP_PX} /> : null}
        <Caption content={content} topY={isSideways ? undefined : viewport.captionY} />
      </ScreenMain>
      <QuestionBar
        name={name}
        isAnswered={isAnswered}
        isWaiting={content.isWaiting}
        // A question with sliders shows results that do not depend on time.
        timelineStart={content.sliders.length === 0 ? startCount : undefined}
      />
    </ScreenFrame>
  );
}
