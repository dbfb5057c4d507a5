import { createMemo } from '../../../base/memoize.ts';
import { describeSubject, type Subject, splitPart } from '../../../text/subject.ts';
import {
  calloutFontPx,
  drawCallout,
  placeCallout,
  withoutCovered,
} from '../cluster/subject/callout.ts';
import { anchorsOf } from '../cluster/subject/find.ts';
import { COSTS, obstaclesOf } from '../cluster/subject/obstacles.ts';
import type { MeasureText } from '../drawing/display-list.ts';
import { rect } from '../drawing/geometry.ts';
import { Pen } from '../drawing/pen.ts';
import { sceneColors } from '../theme/scene-colors.ts';
import type { DiagramPicture, DiagramRenderer } from './diagram.ts';
import type { QuestionViewport } from './question-viewport.ts';

function labelFigure(
  pen: Pen,
  { scene, boxes }: DiagramPicture,
  subject: Subject,
  { widthPx, top, bottomY, scale, isPresenting }: QuestionViewport,
) {
  const parts = new Map(
    subject.parts.map((part) => [part, [boxes[part] ?? boxes[splitPart(part)[1]] ?? []].flat()]),
  );
  const obstacles = [
    ...[...scene.ground, ...scene.actors, ...scene.front].flatMap((item) =>
      obstaclesOf(item, false),
    ),
    ...[...parts.values()].flat().map((box) => ({ box, cost: COSTS.subject })),
  ];
  const request = {
    label: subject.label ?? '',
    anchors: anchorsOf(parts),
    obstacles,
    area: rect(2, top, widthPx - 4, bottomY - top),
    fontPx: calloutFontPx(widthPx, Math.max(isPresenting ? 1.4 : 1, scale)),
  };
  const callout = placeCallout(request, pen.measure);
  if (callout) drawCallout(pen, callout);
  return { parts, callout, items: pen.items, actors: withoutCovered(scene.actors, callout) };
}

/**
 * Adds the label of `display.subject` to a paused diagram, which chooses its own colors. The cluster
 * picture has drawn its label already, and passes through.
 */
export function withSubjectLabel<Data>(
  render: DiagramRenderer<Data>,
  measure: MeasureText,
): DiagramRenderer<Data> {
  const memo = createMemo<ReturnType<typeof labelFigure>>();
  let isLabeled = false;
  return (data, viewport, display) => {
    const picture = render(data, viewport, display);
    const { dirty, scene, ...rest } = picture;
    const { subject, theme, isPlaying, shownUs } = display;
    const wasLabeled = isLabeled;
    isLabeled = false;
    // Without `dirty`, the text that gave way to the label is painted again.
    if (!subject?.label || picture.subject || isPlaying)
      return wasLabeled ? { ...rest, scene } : picture;
    const { parts, callout, items, actors } = memo(
      [scene.actors, data, viewport, theme, subject, shownUs],
      () => labelFigure(new Pen(sceneColors(theme), measure), picture, subject, viewport),
    );
    isLabeled = true;
    return {
      ...rest,
      scene: { ...scene, actors, front: [...withoutCovered(scene.front, callout), ...items] },
      subject: { parts, label: callout?.box ?? null },
      description: `${picture.description} ${describeSubject(subject)}`,
    };
  };
}
