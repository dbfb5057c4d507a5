import {
  type KeyboardEvent,
  type ReactNode,
  type RefObject,
  useLayoutEffect,
  useRef,
  useState,
} from 'react';
import { deepEqual } from '../../base/json-values.ts';
import type { Rect } from '../../graphics/scene/drawing/display-list.ts';
import type { Viewport } from '../../graphics/scene/drawing/picture.ts';
import { createQuestionViewport } from '../../graphics/scene/lesson-diagrams/question-viewport.ts';
import type { IncidentQuestion } from '../../lessons/adapters/incident/incident-question.ts';
import { FIRST_AID } from '../../lessons/incidents/first-aid.ts';
import type { QuestionPicture } from '../../lessons/kit/question.ts';
import { isIncidentName } from '../../lessons/names.ts';
import { TimeSlider } from '../frame/playback.tsx';
import type { Timeline } from '../frame/playback-controls.ts';
import { Picture, Stage } from '../frame/screen.tsx';
import { useAppState, usePage } from '../kit/hooks/page.ts';
import { useElementSize } from '../kit/hooks/use-element-size.ts';
import { followPlayback } from '../screen/follow-playback.ts';
import { ScreenCaption } from '../screen/screen-caption.tsx';
import { usePictureHost } from '../screen/use-picture-host.ts';
import { useScreenExport } from '../screen/use-screen-export.ts';
import styles from './incident.module.css';
import { useIncidentControls } from './use-incident.ts';

interface StageProps {
  readonly question: IncidentQuestion;
  readonly timeline: Timeline;
  /** The whole screen, whose height decides the picture's spacing. */
  readonly frame: RefObject<HTMLElement | null>;
  readonly caption: ReactNode;
  /** The content of the panel, which is beside the strips if there is space, and otherwise in the caption. */
  readonly children: ReactNode;
}

function useHeightPx(element: RefObject<HTMLElement | null>): number {
  return Math.round(useElementSize(element)?.height ?? element.current?.clientHeight ?? 0);
}

/** Paints every frame without rendering. Returns where the picture wants the screen's elements. */
function usePainting(
  container: RefObject<HTMLElement | null>,
  question: IncidentQuestion,
  heightPx: number,
) {
  const page = usePage();
  const controls = useIncidentControls();
  const picture = usePictureHost(
    container,
    ({ action }) => action?.act && controls.act(action.act),
  );
  const [boxes, setBoxes] = useState<QuestionPicture['boxes']>({});
  useLayoutEffect(() => {
    if (!picture) return;
    const { player, questions, reducedMotion } = page;
    const { host } = picture;
    const render = question.createRenderer(host.viewport.measure);
    const viewport = createQuestionViewport(host.viewport.widthPx, heightPx);
    let placed = {};
    const draw = ({ theme }: Viewport): QuestionPicture => {
      const time = { shownUs: player.shownUs(), rateUs: player.rateUs() };
      const display = { ...time, theme, reducedMotion: reducedMotion() };
      const drawn = render(questions.moment(), viewport, display);
      host.setHeight(drawn.scene.height);
      if (!deepEqual(drawn.boxes, placed)) setBoxes(drawn.boxes);
      placed = drawn.boxes;
      return drawn;
    };
    const paint = (): void => {
      // The player opens the next screen's run before React removes this listener.
      if (controls.question === question) host.show(draw);
    };
    paint();
    return followPlayback(page.app, paint);
  }, [page, controls, picture, question, heightPx]);
  useScreenExport(() => ({
    says: page.questions.caption()?.headline ?? '',
    picture: picture?.host,
  }));
  return boxes;
}

const placeAt = (box: Rect | undefined) =>
  box && ({ position: 'absolute', left: box.x, top: box.y, width: box.w, height: box.h } as const);

/** The picture and what surrounds it. An invisible slider makes the current strip the timeline. */
export function IncidentStage({ question, timeline, frame, caption, children }: StageProps) {
  const { director } = usePage();
  const container = useRef<HTMLDivElement>(null);
  const note = useRef<HTMLDivElement>(null);
  const heightPx = useHeightPx(frame) - useHeightPx(note);
  const { timeline: strip, panel } = usePainting(container, question, heightPx);
  const toggleOnSpace = (event: KeyboardEvent): void => {
    if (event.key !== ' ') return;
    event.preventDefault();
    if (!event.repeat) director.toggle();
  };
  const attemptKey = useAppState(({ lesson, sliderSteps }) => `${lesson} ${sliderSteps}`);
  const content = (
    <div className={styles['panel']} style={placeAt(panel)} data-beside={panel && ''}>
      {children}
    </div>
  );
  return (
    <Stage data-initial-focus>
      <ScreenCaption scrollKey={attemptKey}>
        {caption}
        {panel ? null : content}
      </ScreenCaption>
      <Picture>
        <div ref={note} className={styles['note']}>
          <FirstAidNote />
        </div>
        <div className={styles['picture']}>
          <div ref={container} className={styles['picture']} />
          <TimeSlider
            timeline={timeline}
            className={styles['slider']}
            style={placeAt(strip)}
            onKeyDown={toggleOnSpace}
          />
          {panel ? content : null}
        </div>
      </Picture>
    </Stage>
  );
}

/** Says what to do at once about the open incident. A drill has no such advice. */
function FirstAidNote() {
  const name = useAppState((state) => state.lesson);
  if (!isIncidentName(name)) return null;
  const { advice, source } = FIRST_AID[name];
  return (
    <p role="note" className={styles['advice']}>
      <b>Right now:</b> {advice}{' '}
      <a href={source} target="_blank" rel="noopener noreferrer">
        {source.includes('//dev.mysql.com/') ? 'MySQL docs' : 'AWS docs'}
      </a>
    </p>
  );
}
