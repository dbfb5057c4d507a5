import { createMemo } from '../../base/memoize.ts';
import type { DiagramRenderer } from '../../graphics/scene/lesson-diagrams/diagram.ts';
import type { QuestionMoment, QuestionRenderer } from './question.ts';

/** Returns a renderer that draws the data of `dataOf`, which it calls once for each moment. */
export function rendererFor<Data>(
  render: DiagramRenderer<Data>,
  dataOf: (moment: QuestionMoment) => Data,
): QuestionRenderer {
  const memo = createMemo<Data>();
  return (moment, viewport, display) => {
    const data = memo([moment], () => dataOf(moment));
    return render(data, viewport, display);
  };
}

/** Returns a renderer that draws each moment with the renderer that `choose` returns for it. */
export function switchingRenderer(
  choose: (moment: QuestionMoment, shownUs: number) => QuestionRenderer,
): QuestionRenderer {
  let previous: QuestionRenderer | undefined;
  return (moment, viewport, display) => {
    const render = choose(moment, display.shownUs);
    const picture = render(moment, viewport, display);
    if (render === previous) return picture;
    previous = render;
    // Each renderer reports only what has changed since its own last frame.
    return { ...picture, dirty: { ground: true, actors: true, front: true } };
  };
}
