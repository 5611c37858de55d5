
// Lets the reader of a report fail elements. The page has each cluster's formulas as data
// (ExplorerData.swift). This script only evaluates them, and inserts all names as text.
"use strict";
(() => {
  const SIGNS = { up: "✓", down: "✕", unknown: "?" };
  const MAX_TRIED = 5000;
  const MAX_LISTED = 40;
  const GAP = 8;
  // A narrower box has its badge below its label, unless it is also too low for that.
  const MIN_BADGE_WIDTH = 100;
  const MIN_BADGE_HEIGHT = 62;

  // Evaluation

  // Returns whether each formula holds. A number is an event, and a list is [threshold, ...inputs].
  function evaluate(formulas, events) {
    const holds = [];
    for (const formula of formulas) {
      if (typeof formula === "number") {
        holds.push(events.has(formula));
        continue;
      }
      let count = 0;
      for (let i = 1; i < formula.length; i++) count += holds[formula[i]];
      holds.push(count >= formula[0]);
    }
    return holds;
  }

  // Returns the formulas' values and each service's status after these parts fail.
  function simulate(model, selected) {
    const failed = [...new Map([...selected, ...model.gone].map((p) => [p.event, p])).values()];
    const events = new Set(failed.map((part) => part.event));
    let holds = evaluate(model.formulas, events);
    const masked = model.masks.filter(([event, when]) => holds[when] && events.delete(event));
    if (masked.length) holds = evaluate(model.formulas, events);
    const worst = model.worstCase;
    let worstHolds;
    if (worst) {
      const machines = failed.filter((part) => part.kind === "machine").length;
      const members = worst.members.flatMap((m) => m.filter((e) => !events.has(e)).slice(0, machines));
      worstHolds = evaluate(worst.formulas, new Set([...events, ...members]));
    }
    const services = model.services.map((service, index) => {
      if (holds[service.down]) return { ...service, status: "down" };
      if (holds[service.unknown]) return { ...service, status: "unknown" };
      const isInDoubt = Boolean(worst && worstHolds[worst.down[index]]);
      if (isInDoubt && worst.reason) return { ...service, status: "unknown", reason: worst.reason };
      return { ...service, status: "up", isInDoubt };
    });
    // The last service is the control plane as a whole.
    return { holds, services, whole: services[services.length - 1] };
  }

  function* combinations(items, count, start = 0) {
    if (count === 0) return yield [];
    for (let i = start; i <= items.length - count; i++) {
      for (const rest of combinations(items, count - 1, i + 1)) yield [items[i], ...rest];
    }
  }

  // Yields each set of distinct events that a row of the table stands for.
  function* scenarios(choices, taken = []) {
    if (!choices.length) return yield taken;
    const free = choices[0].among.filter((event) => !taken.includes(event));
    for (const some of combinations(free, Math.min(choices[0].count, free.length))) {
      yield* scenarios(choices.slice(1), [...taken, ...some]);
    }
  }

  // The page

  function create(tag, className, ...children) {
    const node = document.createElement(tag);
    if (className) node.className = className;
    node.append(...children);
    return node;
  }

  function createShape(tag, attributes, ...children) {
    const node = document.createElementNS("http://www.w3.org/2000/svg", tag);
    for (const [name, value] of Object.entries(attributes)) node.setAttribute(name, value);
    node.append(...children);
    return node;
  }

  function createButton(className, label, action) {
    const button = create("button", className, label);
    button.type = "button";
    button.addEventListener("click", (event) => {
      event.stopPropagation();
      action();
    });
    return button;
  }

  function listed(names, last) {
    return names.length < 2 ? names.join("") : `${names.slice(0, -1).join(", ")} ${last} ${names.at(-1)}`;
  }

  class Explorer {
    constructor(data, number) {
      this.model = JSON.parse(data.textContent);
      this.key = number === 1 ? "fail" : `fail${number}`;
      this.selected = [];
      this.controls = [];
      this.byEvent = new Map(this.model.parts.map((part) => [part.event, part]));
      const figure = data.parentElement.querySelector("figure");
      this.status = create("div");
      this.status.setAttribute("role", "status");
      this.reset = createButton("reset", "Reset", () => this.select([]));
      this.result = create("div", "result", this.status, this.reset);
      this.details = create("div");
      const hint = "Select a box to take it down. Boxes that then become single points of failure are marked “needed”.";
      this.root = create("div", "explorer", create("p", "hint", hint));
      figure.replaceWith(this.root);
      this.root.append(figure, this.result);
      this.addShapes(figure);
      this.root.after(create("div", "more", this.details, this.createOtherControls()));
      this.addRows(data.parentElement.querySelectorAll(".matrix tbody tr:not(.group)"));
    }

    part(label) {
      return Object.hasOwn(this.model.events, label) ? this.byEvent.get(this.model.events[label]) : undefined;
    }

    addShapes(figure) {
      for (const picture of figure.querySelectorAll("svg")) picture.setAttribute("role", "group");
      for (const node of figure.querySelectorAll("[data-element]")) {
        const part = this.part(node.dataset.element);
        if (!part) continue;
        const outline = node.querySelector("rect").cloneNode();
        outline.setAttribute("class", "outline");
        node.append(outline);
        node.setAttribute("role", "button");
        node.setAttribute("tabindex", "0");
        const toggle = () => {
          this.toggle(part);
          this.uncover(node);
        };
        node.addEventListener("click", toggle);
        node.addEventListener("keydown", (event) => {
          if (event.key !== "Enter" && event.key !== " ") return;
          event.preventDefault();
          toggle();
        });
        const places = JSON.parse(node.dataset.places ?? "[]").map((label) => this.part(label));
        this.controls.push({ node, part, outline, places });
      }
    }

    // Returns buttons for the parts that have no box, such as single components.
    createOtherControls() {
      const drawn = new Set(this.controls.map((control) => control.part));
      const others = this.model.parts.filter((part) => !drawn.has(part));
      others.sort((a, b) => (a.kind === "component") - (b.kind === "component"));
      const buttons = others.map((part) => {
        const node = createButton("", part.name, () => this.toggle(part));
        node.dataset.element = part.label;
        this.controls.push({ node, part });
        return node;
      });
      const summary = create("summary", "", "Components and failure domains without a box");
      return buttons.length ? create("details", "", summary, create("div", "choices", ...buttons)) : "";
    }

    addRows(rows) {
      rows.forEach((row, index) => {
        const choices = this.model.rows[index];
        if (!choices?.length || choices.some((choice) => !choice.among.length)) return;
        const heading = row.cells[0];
        const show = (events) => {
          this.select(events.map((event) => this.byEvent.get(event)));
          this.reveal();
        };
        const showExample = () => show(this.failing(choices, 1).found[0] ?? scenarios(choices).next().value);
        const button = createButton("show", "", showExample);
        button.append(...[...heading.childNodes].filter((node) => node.nodeName !== "SMALL"));
        heading.prepend(button);
        row.classList.add("scenario");
        row.addEventListener("click", (event) => event.target.closest("th details") || showExample());
        if (![...row.cells].slice(1).some((cell) => cell.textContent.includes("in some cases"))) return;
        const details = create("details", "", create("summary", "", "Failing combinations"));
        details.addEventListener("toggle", () => details.append(this.createCombinations(choices, show)), { once: true });
        heading.append(details);
      });
    }

    // Returns up to `most` scenarios that cause an outage, and whether those are all.
    failing(choices, most) {
      const found = [];
      let tried = 0;
      for (const events of scenarios(choices)) {
        if (found.length === most || ++tried > MAX_TRIED) return { found, isComplete: false };
        const parts = events.map((event) => this.byEvent.get(event));
        if (simulate(this.model, parts).whole.status === "down") found.push(events);
      }
      return { found, isComplete: true };
    }

    createCombinations(choices, show) {
      const { found, isComplete } = this.failing(choices, MAX_LISTED);
      const buttons = found.map((events) =>
        createButton("", events.map((event) => this.byEvent.get(event).name).join(" plus "), () => show(events)));
      return create("div", "choices", ...buttons, isComplete ? "" : create("small", "", "There may be more."));
    }

    toggle(part) {
      this.select(this.selected.includes(part) ? this.selected.filter((p) => p !== part) : [...this.selected, part]);
    }

    // Scrolls until the result no longer covers a box. If both do not fit, the result stops following the view.
    uncover(node) {
      const box = node.getBoundingClientRect();
      this.result.classList.toggle("still", box.height + this.result.offsetHeight + GAP > innerHeight);
      const overlap = box.bottom + GAP - this.result.getBoundingClientRect().top;
      if (overlap > 0) scrollBy(0, overlap);
    }

    // Brings the picture and its first selected box into view.
    reveal() {
      this.root.closest("details")?.setAttribute("open", "");
      this.root.scrollIntoView({ block: "nearest" });
      const node = [...this.root.querySelectorAll(".selected")].find((one) => one.getBoundingClientRect().height);
      if (!node) return;
      node.scrollIntoView({ block: "nearest" });
      this.uncover(node);
    }

    select(parts) {
      this.selected = parts;
      this.render();
      writeFragment();
    }

    render() {
      const { holds, services, whole } = simulate(this.model, this.selected);
      const isIdle = !this.selected.length;
      const critical = whole.status === "down" ? [] : this.model.parts.filter((part) =>
        part.kind !== "dependency" && !holds[part.down] && simulate(this.model, [...this.selected, part]).whole.status === "down");
      const hosts = this.model.hosts.filter(([event]) => this.selected.some((part) => part.event === event));
      for (const control of this.controls) {
        const { part, places } = control;
        const isPlaceLost = places?.length && places.every((place) => place && holds[place.down]);
        const state = this.selected.includes(part) ? "failed"
          : holds[part.down] || isPlaceLost ? "down"
          : hosts.some(([, host]) => host === part.event) ? "affected"
          : !isIdle && critical.includes(part) ? "critical" : "";
        this.renderControl(control, state);
      }
      this.result.className = `result ${whole.status}${isIdle ? " idle" : ""}`;
      this.reset.hidden = isIdle;
      this.root.classList.toggle("active", !isIdle);
      this.status.replaceChildren(...this.describe(holds, services, whole, critical));
      const command = this.selected.map((part) => ` --fail ${part.argument}`).join("");
      const timeline = whole.status === "up" ? this.createTimeline(holds) : [];
      this.details.replaceChildren(...(isIdle ? [] : [...timeline, create("p", "", create("code", "command", this.model.command + command))]));
    }

    // Returns the events that the selection causes. They are sorted, so the last one that ends errors takes longest.
    createTimeline(holds) {
      const before = simulate(this.model, []).holds;
      const isDown = (event, state) => state[this.byEvent.get(event).down];
      const isLost = (event) => isDown(event, holds) && !isDown(event, before);
      const events = this.model.timeline.filter((one) => one.conditions.every(({ any, met }) => any.some(isLost) === met) &&
        one.triggers.some(([event, ...unless]) => isLost(event) && !unless.some((other) => isDown(other, holds))));
      if (!events.length) return [];
      const rows = events.map(({ cells: [time, text, setting] }) =>
        create("tr", "", create("td", "", time), create("td", "", text, create("small", "", setting))));
      const errors = events.findLast((one) => one.errors)?.errors ?? "";
      return [create("p", "", create("b", "", "After the failure. "), errors), create("table", "timeline", create("tbody", "", ...rows))];
    }

    renderControl({ node, part, outline }, state) {
      node.setAttribute("aria-pressed", state === "failed");
      if (!outline) return;
      const word = state === "critical" ? "single point of failure" : state;
      node.setAttribute("aria-label", word ? `${part.name}, ${word}` : part.name);
      node.setAttribute("class", { failed: "lost selected", down: "lost", affected: "affected selected" }[state] ?? state);
      node.querySelector(".flag")?.remove();
      if (!state || outline.width.baseVal.value < MIN_BADGE_WIDTH && outline.height.baseVal.value < MIN_BADGE_HEIGHT) return;
      const text = state === "critical" ? "needed" : state;
      const width = 7 * text.length + 6;
      const x = outline.x.baseVal.value + outline.width.baseVal.value - width - 4;
      const isNarrow = outline.width.baseVal.value < MIN_BADGE_WIDTH;
      const y = outline.y.baseVal.value + (isNarrow ? outline.height.baseVal.value - 18 : -6);
      node.append(createShape("g", { class: "flag" },
        createShape("rect", { x, y, width, height: 14, rx: 3 }),
        createShape("text", { x: x + width / 2, y: y + 11, "text-anchor": "middle" }, text)));
    }

    // Returns the verdict, the services, and a line for each thing that qualifies them.
    describe(holds, services, whole, critical) {
      const names = (parts, last) => listed(parts.map((part) => part.name), last);
      const { causes, clients, gone, quorum, voters } = this.model;
      const applying = (all) => all.filter((one) => holds[one.when] && !holds[one.unless]).map((one) => one.text);
      const lead = this.selected.length ? `Without ${names(this.selected, "and")}` : gone.length ? "Now" : "With no failure";
      const lost = services.slice(0, -1).filter((service) => service.status === "down").map((service) => service.id);
      const verdict = whole.status === "unknown" ? "the status of the control plane is unknown"
        : lost.join() === "api-write,node-heartbeats" ? "the API is unreachable"
        : `the control plane is ${whole.status}`;
      const items = services.slice(0, -1).map((service) => {
        const item = create("li", "", `${service.name} `, create("b", service.status, `${SIGNS[service.status]} ${service.status}`));
        item.dataset.service = service.id;
        return item;
      });
      const nodes = [create("p", "verdict", `${lead}, ${verdict}.`), create("ul", "services", ...items)];
      const add = (className, label, texts) =>
        texts.length && nodes.push(create("p", className, create("b", "", `${label}: `), `${[...new Set(texts)].join("; ")}.`));
      if (voters.length) {
        add("quorum", "etcd", [`${voters.filter((down) => !holds[down]).length} of ${voters.length} voting members up, quorum ${quorum}`]);
      }
      if (gone.length) add("", "Already down", [names(gone, "and")]);
      if (whole.status === "down") {
        const found = applying(causes);
        add("cause", "Cause", found.length ? found : ["a component cannot start, or cannot reach a working API server"]);
      }
      add("clients", "Cut off from the API", applying(clients));
      add("", "Unknown", services.filter((service) => service.status === "unknown").map((service) => service.reason));
      if (whole.isInDoubt) add("", "Uncertain", ["a machine of unknown location may be lost too, which would cause an outage"]);
      // A machine stands for the components on it, so those are named only if no machine is critical.
      const main = critical.filter((part) => part.kind !== "component");
      if (whole.status === "up" || critical.length) {
        const shown = main.some((part) => part.kind === "machine") ? main : critical;
        add("points", "Single points of failure", [shown.length ? names(shown, "and") : "none"]);
      }
      return nodes;
    }
  }

  // The fragment has one key for each cluster with a selection: #fail=zone:a,node:cp1&fail2=...
  function writeFragment() {
    const encode = (part) => encodeURIComponent(part.label).replaceAll("%3A", ":");
    const pairs = explorers.filter((e) => e.selected.length).map((e) => `${e.key}=${e.selected.map(encode).join(",")}`);
    history.replaceState(null, "", pairs.length ? `#${pairs.join("&")}` : location.href.split("#")[0]);
  }

  function readFragment() {
    const pairs = new Map(location.hash.slice(1).split("&").map((pair) => pair.split("=")));
    const decode = (text) => {
      try {
        return decodeURIComponent(text);
      } catch {
        return "";
      }
    };
    for (const explorer of explorers) {
      const parts = (pairs.get(explorer.key) ?? "").split(",").map((text) => explorer.part(decode(text)));
      explorer.selected = [...new Set(parts.filter(Boolean))];
      explorer.render();
    }
    explorers.find((explorer) => explorer.selected.length)?.reveal();
  }

  const explorers = [...document.querySelectorAll("script.model")].map((data, index) => new Explorer(data, index + 1));
  addEventListener("hashchange", readFragment);
  readFragment();
})();
