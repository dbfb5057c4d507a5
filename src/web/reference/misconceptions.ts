import { escapeXml } from '../../graphics/render/escape-xml.ts';
import { MISCONCEPTIONS, type Misconception } from '../../lessons/articles/misconceptions.ts';
import { VERDICT_LABELS } from '../../lessons/articles/verdict.ts';

/** `hrefOf` returns the URL of the lesson that demonstrates a misconception. */
export function misconceptionListHtml(hrefOf: (misconception: Misconception) => string): string {
  const items = MISCONCEPTIONS.map((misconception) => {
    const { id, claim, verdict, correction: correctionText, source } = misconception;
    return `<li id="read-${id}" data-verdict="${verdict}">
<p class="quote">“${escapeXml(claim)}”</p>
<p><strong>${VERDICT_LABELS[verdict]}.</strong> ${escapeXml(correctionText)}</p>
<p class="source"><a class="run" href="${hrefOf(misconception)}" aria-label="Show me: misconception ${id}">Show me</a> <span>Source: ${escapeXml(source)}</span></p>
</li>`;
  });
  return `<ol class="misconceptions">\n${items.join('\n')}\n</ol>`;
}
