import { expect, it } from 'vitest';
import { escapeXml } from './escape-xml.ts';

it('keeps text as text', () => {
  expect(escapeXml('<b>&"]]> é 👍')).toBe('&lt;b&gt;&amp;&quot;]]&gt; é 👍');
});

it('writes nothing that XML forbids', () => {
  expect(escapeXml('a\0b\u001bc\ud800d\uffffe\tf\n')).toBe('a\ufffdb\ufffdc\ufffdd\ufffde\tf\n');
});
