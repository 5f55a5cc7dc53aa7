// A small line chart without axes: the shape tells whether something changed, the number beside it how much.
import { html, svg } from './lit-html.js';

const WIDTH = 100;
const HEIGHT = 30;

/** The path of a series; a gap where nothing was measured. */
function path(values, top) {
  const step = WIDTH / Math.max(1, values.length - 1);
  let isDrawing = false;
  return values
    .map((value, index) => {
      if (value === null) {
        isDrawing = false;
        return '';
      }
      const point = `${(index * step).toFixed(2)} ${(HEIGHT - 1 - (value / top) * (HEIGHT - 2)).toFixed(2)}`;
      const part = isDrawing ? `L${point}` : `M${point}h0.01`; // A value between two gaps shows as a dot.
      isDrawing = true;
      return part;
    })
    .join('');
}

/** Draws series over the same time and scale, the first one in front. */
export function plot(name, series) {
  const top = Math.max(1e-9, ...series.flat().filter(value => value !== null));
  const summary = `${name}: at most ${top < 1e-6 ? 0 : top.toFixed(1)}`;
  return html`<svg viewBox="0 0 ${WIDTH} ${HEIGHT}" preserveAspectRatio="none" role="img" aria-label=${summary}>
    ${series.toReversed().map((values, index) => svg`<path class=${index === series.length - 1 ? '' : 'soft'} d=${path(values, top)} />`)}
  </svg>`;
}
