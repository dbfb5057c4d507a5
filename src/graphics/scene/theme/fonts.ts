import { families, type as scale } from './tokens.ts';

export interface Face {
  readonly font: string;
  readonly size: number;
}

/** Letters of any size: pictures that grow with their room have letters that do. */
export function sized(family: keyof typeof families, size: number, weight: number): Face {
  return { font: `${weight} ${size}px ${families[family]}`, size };
}

/** The type of the stage. Micro is for figures that are also to be had elsewhere, and for nothing else. */
export const faces = {
  micro: sized('ui', 11, 500),
  microMono: sized('mono', 11, 500),
  caption: sized('ui', 12, scale.caption.weight),
  figure: sized('mono', scale.dense.size, 500),
  name: sized('ui', scale.dense.size, 650),
  dense: sized('ui', scale.dense.size, scale.dense.weight),
  title: sized('ui', scale.body.size, 650),
  reading: sized('mono', scale.body.size, 600),
  countSmall: sized('ui', 16, 700),
  count: sized('ui', scale.chapter.size, 700),
  countLarge: sized('ui', scale.hero.size, 700),
  countHuge: sized('ui', 44, 700),
  countStage: sized('ui', 56, 700),
  plate: sized('ui', 20, 650),
  client: sized('ui', 15, 500),
  clientName: sized('ui', 15, 650),
} as const;

export type FaceName = keyof typeof faces;
