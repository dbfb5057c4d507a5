import { type RefObject, useLayoutEffect, useMemo, useRef } from 'react';
import type { PictureHost } from '../../graphics/host/picture-host.ts';
import { tweenScene } from '../../graphics/host/scene-tween.ts';
import type { ClusterTarget } from '../../graphics/scene/cluster/display.ts';
import { withSubjectLabel } from '../../graphics/scene/lesson-diagrams/figure-subject.ts';
import {
  createQuestionViewport,
  type QuestionViewport,
} from '../../graphics/scene/lesson-diagrams/question-viewport.ts';
import type { Question, QuestionPicture, QuestionRenderer } from '../../lessons/kit/question.ts';
import { inTransit } from '../../text/subject.ts';
import { type PageServices, usePage } from '../kit/hooks/page.ts';
import { activateTarget } from '../picture/activate-target.ts';
import { createSliderControl } from '../picture/picture-slider.ts';
import { usePictureHost } from '../screen/use-picture-host.ts';
import { connectZoom, groupIdOf } from './picture-zoom.ts';
import { hasLayoutMoved, outgoingScene, setOutgoingScene } from './scene-handover.ts';
import { shownStep } from './steps/shown-step.ts';
import { watchQuestion } from './use-question-content.ts';

/** Only the sandbox can step back to the redo record that wrote a row. */
const isUsable = ({ lsn }: ClusterTarget): boolean => lsn === undefined;

function activate({ questions, store }: PageServices, target: ClusterTarget): void {
  activateTarget(target, {
    act: (act) => void questions.guide.act(act),
    open: store.getState().setOpened,
    // The target's own state is a frame old, which would lose a fast second click.
    toggle: (slider) =>
      questions.setSlider(slider, store.getState().sliderSteps[slider] === 1 ? 0 : 1),
    select: ({ kind }) => kind === 'group' && void questions.zoom.showGroup(groupIdOf(target)),
  });
}

/** Paints each frame of the open question, with a transition when its entities move. */
function createPainter(page: PageServices, host: PictureHost<ClusterTarget>, stage: HTMLElement) {
  const { app, player, questions, sandbox } = page;
  let lastBoxes: QuestionPicture['boxes'] | null = null;
  let lastSliderSteps: readonly number[] = [];
  let renderer: { readonly question: Question; readonly draw: QuestionRenderer } | null = null;
  const stopZoom = connectZoom(app, stage, host);
  let repaint = (): void => {};
  const sliderControl = createSliderControl(stage, {
    onInput: (value) => questions.guide.drag(value),
    onDrag: () => repaint(),
  });

  function paint(question: Question, viewport: QuestionViewport): void {
    repaint = () => paint(question, viewport);
    const { measure } = host.viewport;
    const moment = questions.moment();
    if (renderer?.question !== question)
      renderer = { question, draw: withSubjectLabel(question.createRenderer(measure), measure) };
    // The picture follows a slider immediately.
    else if (moment.sliderSteps !== lastSliderSteps) lastBoxes = null;
    lastSliderSteps = moment.sliderSteps;
    const { draw } = renderer;
    const reducedMotion = app.reducedMotion();
    const isPlaying = player.isPlaying();
    const time = { shownUs: player.shownUs(), rateUs: player.rateUs(), isPlaying, reducedMotion };
    const step = shownStep(questions);
    const subject = step.isHeld ? inTransit(step.subject) : step.subject;
    const draggedValue = sliderControl.draggedValue();
    const { hidesHints } = sandbox.state.getState();
    host.show(({ theme }) => {
      const picture = draw(moment, viewport, { ...time, theme, subject, draggedValue, hidesHints });
      const { boxes, hitTargets } = picture;
      if (lastBoxes && hasLayoutMoved(lastBoxes, boxes))
        host.animateFrom(host.shownScene(), tweenScene);
      lastBoxes = boxes;
      sliderControl.show(picture.slider);
      return hitTargets.every(isUsable)
        ? picture
        : { ...picture, hitTargets: hitTargets.filter(isUsable) };
    });
  }

  return {
    /** Paints in `viewport` until the returned function is called. */
    start(viewport: QuestionViewport): () => void {
      // A resize is not animated.
      lastBoxes = null;
      host.animateFrom(outgoingScene(), tweenScene);
      const watch = () => watchQuestion(app, (question) => paint(question, viewport));
      let stop = watch();
      const unsubscribe = sandbox.state.subscribe((now, before) => {
        if (now.hidesHints === before.hidesHints) return;
        // Watching starts with a paint, unless the question has just closed.
        stop();
        stop = watch();
      });
      return () => {
        stop();
        unsubscribe();
      };
    },
    destroy(): void {
      setOutgoingScene(host.shownScene());
      stopZoom();
      sliderControl.show(undefined);
    },
  };
}

/** Shows the open question's picture in `container`, and returns its host. */
export function useQuestionPicture(
  container: RefObject<HTMLElement | null>,
  isPresenting: boolean,
) {
  const page = usePage();
  const picture = usePictureHost<ClusterTarget>(container, (target) => activate(page, target));
  const viewport = useMemo(() => {
    const { widthPx = 0, heightPx = 0 } = picture?.viewport ?? {};
    return createQuestionViewport(widthPx, heightPx, isPresenting);
  }, [picture, isPresenting]);
  const host = picture?.host;
  const painter = useRef<ReturnType<typeof createPainter>>(null);
  useLayoutEffect(() => {
    if (!host || !container.current) return;
    painter.current = createPainter(page, host, container.current);
    return painter.current.destroy;
  }, [page, host, container]);
  useLayoutEffect(() => painter.current?.start(viewport), [viewport]);
  return host;
}
