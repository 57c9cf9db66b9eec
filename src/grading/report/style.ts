/** The reports' style sheet. Its colours are those of the page (src/page/design/tokens.css). */
export const STYLE = `
:root{color-scheme:light dark;
--surface:light-dark(oklch(1 0 0),oklch(.195 .008 262));--sunk:light-dark(oklch(.98 .003 255),oklch(.172 .008 262));
--line:light-dark(oklch(.915 .006 255),oklch(.285 .011 262));--text:light-dark(oklch(.24 .015 260),oklch(.93 .005 262));
--soft:light-dark(oklch(.45 .016 260),oklch(.77 .01 262));--accent:light-dark(oklch(.5 .17 262),oklch(.75 .125 262));
--good:light-dark(oklch(.48 .1 170),oklch(.79 .115 170));--good-soft:light-dark(oklch(.965 .025 170),oklch(.26 .03 170));
--warn:light-dark(oklch(.5 .105 70),oklch(.82 .12 80));--warn-soft:light-dark(oklch(.965 .04 85),oklch(.28 .04 80));
--bad:light-dark(oklch(.51 .185 30),oklch(.76 .14 30));--bad-soft:light-dark(oklch(.963 .02 30),oklch(.27 .045 30));
--keyword:light-dark(oklch(.5 .19 315),oklch(.79 .12 315));
--mono:'JetBrains Mono',ui-monospace,Menlo,Consolas,monospace}
*{box-sizing:border-box}
body{margin:0;font:14px/1.5 Inter,system-ui,sans-serif;color:var(--text);background:var(--sunk);overflow-wrap:anywhere}
header{display:flex;gap:24px;align-items:center;min-height:48px;padding:8px max(16px,50% - 600px);background:var(--surface);border-bottom:1px solid var(--line)}
header b::before{content:'';display:inline-block;width:10px;height:10px;margin-right:8px;border-radius:3px;background:var(--accent)}
main{max-width:1232px;margin:0 auto;padding:20px 16px 48px}
h1{font-size:1.6rem;line-height:1.25;margin:0 0 4px;letter-spacing:-.015em}h2{font-size:1.05rem;margin:0 0 12px}h3{font-size:.9rem;margin:0 0 8px}
p{margin:0 0 8px}a{color:var(--accent);text-underline-offset:2px}.soft,small{color:var(--soft)}small{display:block;font-size:.8rem}.source{font-family:ui-monospace,monospace;white-space:pre-wrap;overflow-wrap:anywhere}
section,.card{background:var(--surface);border:1px solid var(--line);border-radius:12px;padding:16px;margin-top:16px;min-width:0}
section>h2{display:flex;flex-wrap:wrap;gap:4px 12px;align-items:baseline}.score{margin-left:auto;font-variant-numeric:tabular-nums}
.columns{display:grid;gap:0 16px;grid-template-columns:repeat(auto-fit,minmax(min(100%,420px),1fr))}.columns>*{min-width:0}
.work{display:grid;gap:16px;grid-template-columns:minmax(0,2fr) minmax(0,3fr)}.work>:only-child{grid-column:1/-1}
.figures{display:grid;gap:0 16px;grid-template-columns:repeat(auto-fit,minmax(140px,1fr));margin:0}.figures .card{padding:10px 16px}
.figures dt{color:var(--soft)}.figures dd{margin:0;font-size:1.5rem;font-weight:600;line-height:1.3}
.scroll{overflow-x:auto}table{width:100%;border-collapse:collapse;overflow-wrap:normal}
th,td{padding:6px 16px 6px 0;text-align:left;vertical-align:top;border-top:1px solid var(--line);font-weight:inherit}
th:last-child,td:last-child{padding-right:0}thead th{border:0;color:var(--soft);font-size:.8rem;vertical-align:bottom}tfoot{font-weight:600}
.n{text-align:right;font-variant-numeric:tabular-nums}td.n{white-space:nowrap}td.n .tag{margin-left:6px}
.tag{display:inline-block;padding:0 8px;border-radius:10px;font-size:.75rem;font-weight:540;white-space:nowrap;color:var(--soft);background:var(--line)}
.tag.good{color:var(--good);background:var(--good-soft)}.tag.warn{color:var(--warn);background:var(--warn-soft)}.tag.bad{color:var(--bad);background:var(--bad-soft)}
.attention{border-color:var(--warn)}ul{margin:0;padding:0;list-style:none}.list>li{padding:6px 0;border-top:1px solid var(--line);white-space:pre-line}
details{margin-top:8px}summary{cursor:pointer;color:var(--soft)}
.bars{display:grid;grid-template-columns:repeat(11,1fr);gap:4px;height:150px;text-align:center;font-size:.75rem;overflow-wrap:normal}
.bars li{display:flex;flex-direction:column;justify-content:end;min-width:0}.bars i{background:var(--accent);border-radius:3px 3px 0 0;print-color-adjust:exact}
.bars span{border-top:1px solid var(--line);color:var(--soft)}
.checks li{display:grid;grid-template-columns:18px 1fr auto;gap:0 6px;padding:8px 0;border-top:1px solid var(--line)}
.checks li>small{grid-column:2/-1;white-space:pre-wrap}.checks .soft{white-space:nowrap}.pass{color:var(--good)}.fail{color:var(--bad);font-weight:600}
.box{padding:10px 12px;margin:0 0 12px;border-radius:6px;background:var(--sunk);white-space:pre-wrap}.box.bad{background:var(--bad-soft)}.box.warn{background:var(--warn-soft)}
pre,code{font:12px/1.6 var(--mono)}pre{margin:8px 0 0;white-space:pre-wrap}
figure{margin:0 0 12px;border:1px solid var(--line);border-radius:6px;overflow:hidden}
figcaption{padding:6px 12px;background:var(--sunk);border-bottom:1px solid var(--line);font:12px var(--mono)}figure details{margin:0}
figure summary{padding:2px 12px;font-size:.75rem;background:var(--sunk)}
figure code{display:block;position:relative;padding:0 8px 0 56px;min-height:1.6em;white-space:pre-wrap}
figure code::before{content:attr(data-line);position:absolute;left:0;width:36px;text-align:right;color:var(--soft)}
code.changed,code.shared,code.fault{print-color-adjust:exact}code.changed{background:var(--good-soft)}code.shared{background:var(--warn-soft)}code.fault{background:var(--bad-soft)}
code.changed::after,code.shared::after,code.fault::after{position:absolute;left:42px;top:0;content:'+';color:var(--soft)}code.shared::after{content:'='}code.fault::after{content:'!'}
.keyword{color:var(--keyword)}.string,.number{color:var(--good)}.comment{color:var(--soft);font-style:italic}
@media(max-width:860px){.work{grid-template-columns:minmax(0,1fr)}}
@media print{body{background:none}section{break-inside:avoid-page}.scroll{overflow:visible}}
`
