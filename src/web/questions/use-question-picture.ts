import { type RefObject, useLayoutEffect, useMemo, useRef } from 'react';
import type { AppServices } from '../../app/app.ts';
import { createElement } from '../../graphics/host/dom.ts';
import type { PictureHost } from '../../graphics/host/picture-host.ts';
import type { HitTarget } from '../../graphics/scene/drawing/picture.ts';
import {
  createQuestionViewport,
  type QuestionViewport,
} from '../../graphics/scene/lesson-diagrams/question-viewport.ts';
import {
  type DiagramFrame,
  entityIdAt,
  hasLayoutMoved,
} from '../../graphics/scene/lesson-diagrams/transition.ts';
import { withOutlines } from '../../lessons/questions/annotations/outlines.ts';
import type { Question, QuestionRenderer } from '../../lessons/questions/question.ts';
import { usePage } from '../kit/hooks/page.ts';
import landingStyles from '../landing/landing.module.css';
import { usePictureHost } from '../screen/use-picture-host.ts';
import { outgoingFrame, setOutgoingFrame, TransitionAnimator } from './transition-animator.ts';
import { watchQuestion } from './use-question-content.ts';
import { listenForZoom } from './zoom-input.ts';

/** The height over which the picture fades out above the caption, at the default font size. */
const FADE_PX = 56;

/** Detects a phone in landscape orientation, where the caption goes beside the picture. */
const LANDSCAPE = { minWidthPx: 600, maxHeightPx: 480 };

/** Paints each frame of the open question, with a transition when its entities move. */
function createPainter(app: AppServices, host: PictureHost<HitTarget>, stage: HTMLElement) {
  const { player, questions } = app;
  const animator = new TransitionAnimator(host.drawing, (on) => host.setCovered(on));
  // The fade goes between the host's canvas and its buttons.
  const fade = createElement('div', landingStyles['fade']);
  host.drawing.after(fade);
  let lastFrame: DiagramFrame | null = null;
  let lastSliderSteps: readonly number[] = [];
  let renderer: { readonly question: Question; readonly draw: QuestionRenderer } | null = null;
  const stopZoom = listenForZoom(
    stage,
    (direction, at) => void questions.zoom(direction, at && entityIdAt(lastFrame, at)),
  );

  function paint(question: Question, viewport: QuestionViewport): void {
    const moment = questions.moment();
    if (renderer?.question !== question)
      renderer = { question, draw: question.createRenderer(host.viewport.measure) };
    // The picture follows a slider immediately.
    else if (moment.sliderSteps !== lastSliderSteps) lastFrame = null;
    lastSliderSteps = moment.sliderSteps;
    const { draw } = renderer;
    const reducedMotion = app.reducedMotion();
    const isPlaying = player.isPlaying();
    const time = { shownUs: player.shownUs(), rateUs: player.rateUs(), isPlaying, reducedMotion };
    const outlines = moment.isPredicting && questions.guide.step().outlines;
    host.show(({ theme }) => {
      const drawn = draw(moment, viewport, { ...time, theme });
      const picture = outlines
        ? withOutlines(drawn, outlines, viewport, theme, host.viewport.measure)
        : drawn;
      const { scene, boxes } = picture;
      fade.style.visibility = picture.endsAboveCaption ? 'hidden' : '';
      const from = lastFrame;
      lastFrame = { items: scene.ground.concat(scene.actors, scene.front), boxes };
      if (from && !reducedMotion && hasLayoutMoved(from.boxes, boxes))
        animator.animate(from, () => lastFrame ?? from);
      return picture;
    });
  }

  return {
    /** Paints in `viewport` until the returned function is called. */
    start(viewport: QuestionViewport, isSideways: boolean): () => void {
      // This is null after a resize, which is not animated.
      lastFrame = outgoingFrame();
      fade.hidden = isSideways;
      fade.style.blockSize = `${host.viewport.heightPx - viewport.captionY + FADE_PX}px`;
      // The fade is measured in rem, so leave room for it to be twice as long.
      animator.visibleHeightPx = Math.ceil(viewport.captionY) + FADE_PX;
      host.setVisibleHeight(animator.visibleHeightPx);
      return watchQuestion(app, (question) => paint(question, viewport));
    },
    destroy(): void {
      setOutgoingFrame(lastFrame);
      stopZoom();
      animator.destroy();
      fade.remove();
    },
  };
}

/** Shows the open question's picture in `container`, and returns its layout. */
export function useQuestionPicture(
  container: RefObject<HTMLElement | null>,
  isPresenting: boolean,
) {
  const page = usePage();
  const { questions } = page;
  // Clicking a target kills or restarts it. A target with no such action is zoomed into instead.
  const picture = usePictureHost(
    container,
    ({ action, id }) =>
      void (action?.act ? questions.guide.act(action.act) : questions.zoom(1, id)),
  );
  const layout = useMemo(() => {
    const { widthPx = 0, heightPx = 0 } = picture?.viewport ?? {};
    // A sideways picture has only half of its container's width.
    const fullWidthPx = picture?.host.drawing.parentElement?.clientWidth ?? 0;
    const isSideways =
      !isPresenting && fullWidthPx >= LANDSCAPE.minWidthPx && heightPx < LANDSCAPE.maxHeightPx;
    const placement = isPresenting ? 'projector' : isSideways ? 'beside' : 'below';
    return { viewport: createQuestionViewport(widthPx, heightPx, placement), isSideways };
  }, [picture, isPresenting]);
  const host = picture?.host;
  const painter = useRef<ReturnType<typeof createPainter>>(null);
  useLayoutEffect(() => {
    if (!host || !container.current) return;
    painter.current = createPainter(page, host, container.current);
    return painter.current.destroy;
  }, [page, host, container]);
  useLayoutEffect(() => painter.current?.start(layout.viewport, layout.isSideways), [layout]);
  return { host, ...layout };
}
