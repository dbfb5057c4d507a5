import type { ClusterModel } from '../../../../analysis/cluster/model.ts';
import { center } from '../../drawing/geometry.ts';
import type { InteriorDrawing, InteriorFrame } from './frame.ts';
import { layoutInstanceInterior } from './instance.ts';
import { layoutNodeInterior } from './node.ts';
import { layoutPageInterior } from './page.ts';
import { Labels } from './parts.ts';
import { layoutRecordList } from './record-list.ts';

const MIN_BODY = { w: 220, h: 96 };

/** Lays out the inside of the model's opened machine. If there is no room, it only describes it. */
export function layoutInterior(model: ClusterModel, frame: InteriorFrame): InteriorDrawing {
  const { body } = frame;
  if (body.w >= MIN_BODY.w && body.h >= MIN_BODY.h) return layoutByKind(model, frame);
  const { description } = layoutByKind(model, { ...frame, body: { ...body, ...MIN_BODY } });
  const { x, y } = center(body);
  const wordings = ['Enlarge the picture to look inside.', 'too small'];
  return {
    draw: (pen) => new Labels(pen, frame).put(wordings, x, y, { align: 'center', within: body }),
    drawMotion: () => {},
    targets: [],
    boxes: {},
    description,
  };
}

function layoutByKind({ opened, zones, log }: ClusterModel, frame: InteriorFrame): InteriorDrawing {
  if (opened?.interior.kind === 'instance')
    return layoutInstanceInterior(opened.id, opened.interior, frame, log);
  if (opened?.interior.kind === 'record list') return layoutRecordList(opened.interior, frame);
  const row = zones.flatMap(({ nodes }) => nodes).find(({ id }) => id === opened?.id);
  if (!opened || !row) throw new Error('the model has no opened machine');
  const node = opened.interior;
  return node.page
    ? layoutPageInterior(node, node.page, row, log, frame)
    : layoutNodeInterior(node, row, log, frame);
}
