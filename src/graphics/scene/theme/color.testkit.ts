/**
 * Color math for tests: WCAG 2 contrast ratios, CIEDE2000 differences and simulated color vision
 * deficiencies.
 */
import { rgb } from 'd3-color';

type Triple = readonly [number, number, number];
type Matrix = readonly [Triple, Triple, Triple];

/** Simulation matrices for linear RGB, from Machado, Oliveira and Fernandes 2009, at severity 1. */
const COLOR_VISION_MATRICES = {
  normal: [
    [1, 0, 0],
    [0, 1, 0],
    [0, 0, 1],
  ],
  protan: [
    [0.152286, 1.052583, -0.204868],
    [0.114503, 0.786281, 0.099216],
    [-0.003882, -0.048116, 1.051998],
  ],
  deutan: [
    [0.367322, 0.860646, -0.227968],
    [0.280085, 0.672501, 0.047413],
    [-0.01182, 0.04294, 0.968881],
  ],
  tritan: [
    [1.255528, -0.076749, -0.178779],
    [-0.078411, 0.930809, 0.147602],
    [0.004733, 0.691367, 0.3039],
  ],
} as const satisfies Record<string, Matrix>;

export type ColorVisionType = keyof typeof COLOR_VISION_MATRICES;
export const COLOR_VISION_TYPES = Object.keys(COLOR_VISION_MATRICES) as readonly ColorVisionType[];

const dot = (a: Triple, b: Triple): number => a[0] * b[0] + a[1] * b[1] + a[2] * b[2];
const multiply = (m: Matrix, v: Triple): Triple => [dot(m[0], v), dot(m[1], v), dot(m[2], v)];

function toLinearRgb(hex: string): Triple {
  const { r, g, b } = rgb(hex);
  const channel = (byte: number): number => {
    const value = byte / 255;
    return value <= 0.04045 ? value / 12.92 : ((value + 0.055) / 1.055) ** 2.4;
  };
  return [channel(r), channel(g), channel(b)];
}

const luminance = (hex: string): number => dot([0.2126, 0.7152, 0.0722], toLinearRgb(hex));

export function contrastRatio(a: string, b: string): number {
  const [la, lb] = [luminance(a), luminance(b)];
  return (Math.max(la, lb) + 0.05) / (Math.min(la, lb) + 0.05);
}

const RGB_TO_XYZ: Matrix = [
  [0.4124564, 0.3575761, 0.1804375],
  [0.2126729, 0.7151522, 0.072175],
  [0.0193339, 0.119192, 0.9503041],
];

function toLab(hex: string, vision: ColorVisionType): Triple {
  const simulated = multiply(COLOR_VISION_MATRICES[vision], toLinearRgb(hex)).map((c) =>
    Math.min(1, Math.max(0, c)),
  );
  const [x, y, z] = multiply(RGB_TO_XYZ, simulated as unknown as Triple);
  const f = (t: number): number =>
    t > 216 / 24389 ? Math.cbrt(t) : (t * 24389) / 27 / 116 + 4 / 29;
  const [fx, fy, fz] = [f(x / 0.95047), f(y), f(z / 1.08883)];
  return [116 * fy - 16, 500 * (fx - fy), 200 * (fy - fz)];
}

const radians = (degrees: number): number => (degrees * Math.PI) / 180;
const hueOf = (b: number, a: number): number =>
  a === 0 && b === 0 ? 0 : ((Math.atan2(b, a) * 180) / Math.PI + 360) % 360;

/**
 * Returns the signed difference and the mean of two hue angles, both taken along the shorter arc.
 */
function hueDeltaAndMean(h1: number, h2: number): readonly [hueDelta: number, mean: number] {
  const hueDelta = ((h2 - h1 + 540) % 360) - 180;
  return [hueDelta, (h1 + hueDelta / 2 + 360) % 360];
}

/**
 * Returns the CIEDE2000 difference (Sharma, Wu and Dalal 2005) between two colors as seen with the
 * given type of color vision.
 */
export function colorDifference(first: string, second: string, vision: ColorVisionType): number {
  const [l1, a1, b1] = toLab(first, vision);
  const [l2, a2, b2] = toLab(second, vision);
  const chroma7 = ((Math.hypot(a1, b1) + Math.hypot(a2, b2)) / 2) ** 7;
  const stretch = 1.5 - 0.5 * Math.sqrt(chroma7 / (chroma7 + 25 ** 7));
  const [c1, c2] = [Math.hypot(a1 * stretch, b1), Math.hypot(a2 * stretch, b2)];
  const [hueDelta, mean] = hueDeltaAndMean(hueOf(b1, a1 * stretch), hueOf(b2, a2 * stretch));
  const [lightness, chroma] = [(l1 + l2) / 2, (c1 + c2) / 2];
  const t =
    1 -
    0.17 * Math.cos(radians(mean - 30)) +
    0.24 * Math.cos(radians(2 * mean)) +
    0.32 * Math.cos(radians(3 * mean + 6)) -
    0.2 * Math.cos(radians(4 * mean - 63));
  const middle = (lightness - 50) ** 2;
  const dl = (l2 - l1) / (1 + (0.015 * middle) / Math.sqrt(20 + middle));
  const dc = (c2 - c1) / (1 + 0.045 * chroma);
  const dh = (2 * Math.sqrt(c1 * c2) * Math.sin(radians(hueDelta / 2))) / (1 + 0.015 * chroma * t);
  const rotation =
    -2 *
    Math.sqrt(chroma ** 7 / (chroma ** 7 + 25 ** 7)) *
    Math.sin(radians(60 * Math.exp(-(((mean - 275) / 25) ** 2))));
  return Math.sqrt(dl * dl + dc * dc + dh * dh + rotation * dc * dh);
}
