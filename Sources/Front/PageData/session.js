'use strict';
// Warns before the session ends at the node, and covers the page afterwards. What is typed stays in the form.
const idle = document.getElementById('idle');
if (idle) {
  const seconds = Number(idle.dataset.seconds), [warning, ended] = idle.children;
  const tabs = new BroadcastChannel('esep');
  let used = Date.now();
  const show = () => {
    const rest = seconds - (Date.now() - used) / 1000;
    idle.hidden = rest > 120;
    warning.hidden = rest <= 0;
    ended.hidden = rest > 0;
    document.body.classList.toggle('covered', rest <= 0);
  };
  // Every page of the same session keeps it open, also one on another tab.
  const begin = () => { used = Date.now(); show(); };
  tabs.addEventListener('message', begin);
  tabs.postMessage('used');
  new PerformanceObserver(list => {  // the live check of a card is a request, too
    if (list.getEntries().some(one => one.initiatorType === 'fetch' && one.responseStatus < 400)) begin();
  }).observe({ type: 'resource' });
  warning.querySelector('button').addEventListener('click', async () => {
    const answer = await fetch(idle.dataset.page, { method: 'HEAD' }).catch(() => null);
    if (answer?.ok) { tabs.postMessage('used'); begin(); }
  });
  setInterval(show, 5000);
}

// A page on a wall loads itself again.
const wall = document.querySelector('[data-reload]');
if (wall) setTimeout(() => location.reload(), wall.dataset.reload * 1000);
