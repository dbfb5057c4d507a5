import { useSyncExternalStore } from 'react';
import type { StepBarModel } from '../../app/lessons/lesson.ts';
import { isFault } from '../../scenario/acts/acts.ts';
import { BackButton, BarButton, StepBar, Steps } from '../frame/step-bar.tsx';
import { useIsEmbedded, usePage } from '../kit/hooks/page.ts';

/** Null on a screen that is not stepped. */
export function useStepBarModel(): StepBarModel | null {
  const { lessons } = usePage();
  return useSyncExternalStore(lessons.subscribe, lessons.bar);
}

const NO_STEPS: StepBarModel = {
  steps: [],
  index: 0,
  mainLabel: '',
  reveals: false,
  leadsOn: false,
  canGoBack: false,
  story: null,
};

/** The step bar of the open lesson. A screen that has its own steps passes their `model`. */
export function LessonBar({ model }: { readonly model?: StepBarModel }) {
  const { director, questions, headerActions } = usePage();
  const isEmbedded = useIsEmbedded();
  const lessonModel = useStepBarModel();
  const shown = model ?? lessonModel ?? NO_STEPS;
  const { steps, index, mainLabel, reveals, leadsOn, canGoBack } = shown;
  // An embed shows one lesson.
  const isDisabled = isEmbedded && leadsOn;
  const story = isEmbedded ? null : shown.story;
  return (
    <StepBar
      round={<BackButton canGoBack={canGoBack || !!story} back={() => void director.move(-1)} />}
      main={{
        label: isDisabled ? 'Finished' : mainLabel,
        isQuiet: reveals,
        isDisabled,
        isFault: questions.guide.mainAction()?.acts?.some(isFault) ?? false,
        data: { 'data-initial-focus': '', 'data-answered': leadsOn },
        press: () => void director.main(),
      }}
      others={
        isEmbedded ? null : (
          <BarButton place="exit" onClick={() => headerActions.openQuestions()}>
            Contents
          </BarButton>
        )
      }
    >
      <Steps
        story={story}
        items={steps.map((label, i) => ({
          label,
          state: i <= index ? 'reached' : 'ahead',
          isCurrent: i === index,
        }))}
      />
    </StepBar>
  );
}
