// Builds and updates elements. Users' input is always text: nothing here parses markup.

const SVG = 'http://www.w3.org/2000/svg';

/** @typedef {Node | string | number | null | undefined | false | Content[]} Content */

/** @type {WeakMap<Element, Record<string, (event: Event) => void>>} */
const listeners = new WeakMap();

/** @param {Event} event */
function dispatch(event) {
  listeners.get(event.currentTarget)?.[event.type]?.(event);
}

function listen(element, byType) {
  listeners.set(element, byType);
  for (const type of Object.keys(byType)) element.addEventListener(type, dispatch);
}

/** Embeddings, overrides and isolates: they would reverse the text around them, amounts included. */
const BIDI_CONTROLS = /[\u202a-\u202e\u2066-\u2069]/g;

const visible = (text) => text.replace(BIDI_CONTROLS, (control) => `<U+${control.charCodeAt(0).toString(16).toUpperCase()}>`);

/** @param {Content[]} content */
function nodes(content) {
  return content.flat(Infinity)
    .filter((one) => one !== null && one !== undefined && one !== false && one !== '')
    .map((one) => (one instanceof Node ? one : document.createTextNode(visible(String(one)))));
}

/**
 * Builds an element. {@link patch} may move a listener to an older element, so it must use `event.currentTarget`.
 *
 * @param {string} tag
 * @param {Record<string, *> | null} [attributes] functions become listeners and `true` a bare attribute; `style` is an
 *     object, because the content security policy forbids the attribute
 * @param {...Content} children
 * @returns {HTMLElement}
 */
export function h(tag, attributes, ...children) {
  const element = tag === 'svg' || tag === 'path' ? document.createElementNS(SVG, tag) : document.createElement(tag);
  const byType = {};
  for (const [name, value] of Object.entries(attributes ?? {})) {
    if (typeof value === 'function') {
      byType[name] = value;
    } else if (name === 'style') {
      for (const [property, setting] of Object.entries(value ?? {})) element.style.setProperty(property, setting);
    } else if (value !== null && value !== undefined && value !== false) {
      element.setAttribute(name, value === true ? '' : value);
    }
  }
  listen(element, byType);
  for (const child of nodes(children)) element.append(child);
  return element;
}

/**
 * Gives an element new content, and keeps the nodes that are still wanted. Focus, typed text, open `details` and scroll
 * positions therefore survive a refresh. Siblings are matched by `data-key`, otherwise by tag and first class. A custom
 * element with a method `adopt(fresh)` updates its own children.
 *
 * @param {Element} parent
 * @param {...Content} content newly built
 */
export function patch(parent, ...content) {
  const unused = new Map();
  for (const old of parent.childNodes) {
    const key = identity(old);
    if (!unused.has(key)) unused.set(key, []);
    unused.get(key).push(old);
  }
  const wanted = nodes(content).map((fresh) => {
    const old = unused.get(identity(fresh))?.shift();
    return old ? update(old, fresh) : fresh;
  });
  for (const old of [...unused.values()].flat()) old.remove();
  const focused = document.activeElement;
  let next = parent.firstChild;
  for (const node of wanted) {
    if (node === next) next = next.nextSibling;
    else parent.insertBefore(node, next);
  }
  // Moving an element takes its focus away.
  if (focused !== document.activeElement && focused?.isConnected) focused.focus({ preventScroll: true });
}

function identity(node) {
  return node instanceof Element ? `${node.nodeName} ${node.dataset.key ?? node.classList[0] ?? ''}` : node.nodeName;
}

function update(old, fresh) {
  if (!(old instanceof Element)) {
    if (old.data !== fresh.data) old.data = fresh.data;
    return old;
  }
  const isOwn = (name) => name === 'style' || name === 'open';
  for (const name of old.getAttributeNames()) {
    if (!isOwn(name) && !fresh.hasAttribute(name)) old.removeAttribute(name);
  }
  for (const { name, value } of fresh.attributes) {
    if (!isOwn(name) && old.getAttribute(name) !== value) old.setAttribute(name, value);
  }
  if (old.style.cssText !== fresh.style.cssText) old.style.cssText = fresh.style.cssText;
  listen(old, listeners.get(fresh) ?? {});
  if (old.adopt) old.adopt(fresh);
  else patch(old, [...fresh.childNodes]);
  return old;
}
