import type { DiagramRenderer } from '../../graphics/scene/lesson-diagrams/diagram.ts';
import type { QuestionMoment, QuestionRenderer } from './question.ts';

/** Returns a renderer that draws the data of `dataOf`, which it calls once for each moment. */
export function rendererFor<Data>(
  render: DiagramRenderer<Data>,
  dataOf: (moment: QuestionMoment) => Data,
): QuestionRenderer {
  let shown: { readonly moment: QuestionMoment; readonly data: Data } | null = null;
  return (moment, viewport, display) => {
    if (shown?.moment !== moment) shown = { moment, data: dataOf(moment) };
    return render(shown.data, viewport, display);
  };
}
