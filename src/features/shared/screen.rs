//! The UI state that features share. It includes the queues for side effects and for follow-up commands.

use std::collections::VecDeque;
use std::rc::Rc;

use experiment::SessionError;
use player::{Notice, Origin, Player, PlayerEvent, Scene};
use scenario::Symbol;

use super::allowed::Allowed;
use super::filter::Filter;
use super::library_page::LibraryPage;
use super::need::Need;
use super::pace::SteadyPace;
use super::panels::{Panel, Panels, ScenarioTab};
use super::plan::Plan;
use super::route::Route;
use super::tool_view::ToolView;
use super::views::Views;
use crate::drafts::Drafts;
use crate::effect::{Focus, SideEffect};
use crate::features::{Command, LazyFeature, Part, Tab};
use crate::text::short;

/// The UI state that several features share. It is separate from the player, because the player knows nothing about panels or the browser.
#[derive(Default)]
pub struct Screen {
    /// The panels that the host page shows.
    pub panels: Panels,
    /// Whether the drawer with the tools is open.
    pub shows_tools: bool,
    /// The open panel in the drawer.
    pub tab: Tab,
    /// The controls that are not locked.
    pub allowed: Allowed,
    /// The playground's URL, and which page of the site it shows.
    pub location: Location,
    /// How the cluster picture is animated.
    pub(crate) motion: Motion,
    /// Whether full-screen mode has been requested. Browsers allow that request only after a key press or a click.
    pub(crate) has_tried_full_screen: bool,
    /// Which events are listed.
    pub(crate) filter: Filter,
    pub(crate) tool_view: ToolView,
    /// The layout plan of the open scenario.
    pub(crate) plan: Option<Rc<Plan>>,
    /// The name of the open dialog, and the number of notices that had been posted when the dialog opened.
    dialog: Option<(&'static str, u64)>,
    /// The side effects that the app is to carry out.
    pub(crate) effects: Vec<SideEffect>,
    /// What must be redrawn after the latest command.
    pub(crate) redraw: Redraw,
    /// The visitor's preferences, except those that an individual feature stores itself.
    pub(crate) preferences: Preferences,
    /// What the visitor has typed into the editors.
    pub(crate) drafts: Drafts,
    /// The follow-up commands, which run after the current one.
    pub(in crate::features) next: VecDeque<Command>,
}

/// How the cluster picture is animated.
#[derive(Default)]
pub(crate) struct Motion {
    /// Whether messages jump instead of moving smoothly.
    pub(crate) is_reduced: bool,
    /// Whether the `autoplay` setting was given explicitly. If so, that setting decides whether free play begins paused.
    pub(crate) has_autoplay: bool,
    /// The mapping from virtual time to the browser's animation clock, while playback runs at a steady speed. It lets the browser continue
    /// the animations by itself.
    pub(crate) pace: Option<SteadyPace>,
}

/// The playground's URL, and which page of the site it shows. Both are needed to build links.
#[derive(Default)]
pub struct Location {
    /// The URL of the page that the playground's links point to.
    pub address: String,
    /// Whether the playground may change the URL in the address bar.
    pub has_address: bool,
    /// The prefix for the path of a [`Route`] in a link. It is `Some` only if the playground runs as our own site, below the site's header,
    /// and isn't embedded in another page.
    pub site: Option<String>,
    /// Whether the browser is unpacking the saved session that a shared link contains.
    pub(crate) is_unpacking: bool,
    /// The page of the library that is open, or was open last.
    pub(crate) library_page: LibraryPage,
}

/// How much detail the page shows.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Detail {
    /// The values that servers have stored, without terms and logs, because no lesson has explained those yet.
    Values,
    /// Servers with their terms, and the logs.
    Logs,
    /// Everything that `Logs` shows, plus the playback controls and the drawer with the tools.
    Tools,
}

/// A saved session contains this line if the tools drawer was closed. Only the main view (`Scene::Frame`) has a drawer. For the other
/// scenes, the session has a different `scene` line.
pub(crate) const WITHOUT_TOOLS: &str = "scene simple";

/// The panels of an embedded moment. It has no cards, because they offer actions.
const WHILE_WATCHING: [Panel; 5] =
    [Panel::Caption, Panel::Header, Panel::Tab(Tab::Logs), Panel::Transport, Panel::Timeline];

/// A saved session can contain unfinished edits to a captioned figure. Each line of those edits starts with this prefix.
pub(crate) const FIGURE_LINE: &str = "figure ";

/// The visitor's preferences, except those that an individual feature stores itself.
#[derive(Default)]
pub(crate) struct Preferences {
    /// Whether the visitor has switched single-character shortcuts off.
    pub(crate) ignores_characters: bool,
    /// The stored preferences that no feature has claimed yet. They are saved again unchanged, because they may belong to a feature that
    /// isn't loaded during this visit.
    pub(crate) unclaimed: Vec<String>,
    /// Whether any preference has changed.
    pub(crate) has_changed: bool,
}

/// What must be redrawn after a command.
#[derive(Clone, Copy, PartialEq, Eq, Default, Debug)]
pub(crate) enum Redraw {
    /// Everything, because the result of an action must be visible at once.
    #[default]
    All,
    /// Only the open panel.
    Panel,
    /// Redraw only what playback has changed. The value is the elapsed wall-clock time in microseconds.
    Played(u64),
    /// Redraw nothing until the next animation frame.
    Nothing,
}

impl Screen {
    /// Pauses free play as it begins, if the visitor prefers reduced motion. This applies only on the playground's own site; host
    /// pages decide for themselves.
    pub(crate) fn pause_for_reduced_motion(&self, player: &mut Player) {
        if self.motion.is_reduced
            && !self.motion.has_autoplay
            && self.location.site.is_some()
            && player.is_free_play()
        {
            player.set_playing(false);
        }
    }

    /// Queues a command to run after the current command. The queued command usually belongs to another feature. It runs even if the host
    /// page has locked its control.
    pub(crate) fn then(&mut self, command: impl Into<Command>) {
        self.next.push_back(command.into());
    }

    /// Moves the focus after the next rendering.
    pub(crate) fn focus(&mut self, focus: Focus) {
        self.effects.push(SideEffect::Focus(focus));
    }

    pub(in crate::features) fn on_event(&mut self, event: &PlayerEvent, player: &mut Player) {
        match event {
            PlayerEvent::RunBegan => {
                (self.filter.rule, self.dialog, self.location.is_unpacking) = (None, None, false);
                self.tool_view.restore(&[]);
                // An opened log file has no steps, so the visitor needs the timeline, which is one of the tools, to move through it.
                self.shows_tools |= player.shows_trace();
            }
            PlayerEvent::Reopened(source, view) => {
                self.restore_view(view, source.is_restore(), player);
                // If the host page has chosen which panels to show, show those panels even if the session was saved with the tools closed.
                self.shows_tools |= player.shows.host_panels && !source.is_restore();
            }
            PlayerEvent::Answered(request, answer) => {
                self.effects.push(SideEffect::Answer(*request, answer.clone()))
            }
            PlayerEvent::GuestActionsRequested(statements) => {
                self.effects.push(SideEffect::ActOnGuests(statements.clone()))
            }
            PlayerEvent::ProgressChanged => self.save_progress(),
            _ => {}
        }
    }

    pub(crate) fn save_progress(&mut self) {
        self.effects.push(SideEffect::SaveProgress);
    }

    /// Whether the visitor is in the basic view of free play: the picture and its four buttons, without the tools.
    pub(crate) fn plays_by_hand(&self, player: &Player) -> bool {
        player.is_free_play()
            && !player.only_watches()
            && self.detail(player) == Detail::Logs
            && self.panels.shows(Panel::Caption)
    }

    /// Whether the *Details* view is open and has at least one tool panel to put in its drawer. There is no such panel if the host page
    /// shows only the logs or the playback controls.
    pub(crate) fn has_drawer(&self, player: &Player) -> bool {
        let is_shown_tool = |tab: &Tab| *tab != Tab::Logs && self.panels.shows(Panel::Tab(*tab));
        self.detail(player) == Detail::Tools && Tab::ALL.iter().any(is_shown_tool)
    }

    /// Whether the *Details* sheet shows the logs instead of a tool panel. The sheet covers everything else in a narrow layout (see
    /// `has_sheet`).
    pub(crate) fn has_logs_as_tool(&self, player: &Player) -> bool {
        self.tab == Tab::Logs && self.has_sheet(player)
    }

    /// Whether the *Details* view opens as a sheet that covers everything else when the layout is narrow. There is no sheet if the host
    /// page has chosen which panels to show, because those panels must stay visible.
    pub(crate) fn has_sheet(&self, player: &Player) -> bool {
        self.detail(player) == Detail::Tools
            && !player.shows.host_panels
            && !player.shows_trace()
            && !player.has_guests()
    }

    /// Whether the visitor can turn the run into a figure (a sequence of captioned pictures).
    pub(crate) fn offers_figure(&self, player: &Player) -> bool {
        self.can_be_figure(player) && self.allowed.allows("make-figure")
    }

    /// Whether the run can be turned into a figure (a sequence of captioned pictures). This isn't allowed in homework, because a figure
    /// would reveal the answers. It isn't possible for other Raft implementations, because a figure can only replay the built-in servers.
    pub(crate) fn can_be_figure(&self, player: &Player) -> bool {
        let is_test = player.student().is_some() || !player.shows.flaws;
        !is_test && !player.has_guests() && player.world().setup().trace.is_none()
    }

    /// Whether a student has finished a lesson, and the host page takes over from here: it collects the completion code and opens
    /// the next lesson itself.
    pub(crate) fn hands_over(&self, player: &Player) -> bool {
        let is_led = !self.allowed.allows("play-lesson") && !self.allowed.allows("copy-code");
        is_led
            && player.completion_code().is_some()
            && !player.has_next_step()
            && player.replay_offer().is_none()
    }

    // ── Panels ──

    /// How much detail the page shows. A presented lesson never has the tools.
    pub fn detail(&self, player: &Player) -> Detail {
        if self.shows_tools && player.scene == Scene::Frame && !player.presents_lesson() {
            Detail::Tools
        } else if player.is_for_beginners() {
            Detail::Values
        } else {
            Detail::Logs
        }
    }

    /// Whether the cluster is shown without terms.
    pub(crate) fn is_plain(&self, player: &Player) -> bool {
        self.detail(player) != Detail::Tools && !player.has_taught_terms()
    }

    /// Whether the picture draws `symbol`. A lesson turns each symbol on once it has explained that symbol.
    pub(crate) fn draws(&self, symbol: Symbol, player: &Player) -> bool {
        let has_tools = self.detail(player) == Detail::Tools;
        player.shows(symbol)
            || match symbol {
                Symbol::Indexes => {
                    has_tools && (!player.is_free() || self.card(player) == Some(LazyFeature::Inside))
                        || player.practice().is_some()
                }
                _ => has_tools || player.current_lesson().is_none() || player.is_hands_on_task(),
            }
    }

    /// The panels that are visible now.
    pub fn visible(&self, player: &Player) -> Panels {
        let all = [
            Panel::Caption,
            Panel::Header,
            Panel::Card,
            Panel::Tab(Tab::Logs),
            Panel::Transport,
            Panel::Timeline,
        ];
        let is_free_play =
            !player.has_scenario() && !player.has_guests() && self.panels.shows(Panel::Caption);
        self.panels.only(match self.detail(player) {
            Detail::Tools => return self.panels,
            _ if player.scene != Scene::Frame => &all[..1],
            Detail::Values if !player.shows_logs() => &all[..3],
            Detail::Logs if !player.has_taught_entries() => &all[..3],
            Detail::Logs if player.only_watches() => &WHILE_WATCHING,
            Detail::Logs if is_free_play => &all,
            Detail::Values | Detail::Logs => &all[..4],
        })
    }

    /// The route that corresponds to what the visitor currently sees.
    pub fn route(&self, player: &Player) -> Route {
        let tool = (self.detail(player) == Detail::Tools).then(|| self.open_panel());
        match (player.scene, player.practice(), player.current_lesson(), tool) {
            (Scene::Lessons, ..) => Route::Library(self.location.library_page),
            (scene, ..) if !matches!(scene, Scene::Frame | Scene::Figure) => Route::Scene(scene),
            (_, Some(practice), ..) => Route::Practice(practice),
            (_, _, Some(lesson), _) => Route::Lesson(lesson),
            (.., None | Some(Tab::Logs | Tab::Why)) => Route::Playground,
            (.., Some(Tab::Scenario)) if self.tool_view.scenario_tab == ScenarioTab::Catch => Route::Catch,
            (.., Some(tab)) => Route::Tool(tab),
        }
    }

    /// The URL for a link to `route`.
    pub(crate) fn href(&self, route: Route) -> String {
        self.location.site.clone().unwrap_or_else(|| format!("{}?at=", self.location.address)) + &route.path()
    }

    /// The site's top folder, if the playground is running as the complete site, which includes the text-only pages.
    pub(crate) fn root(&self) -> Option<&str> {
        self.location.site.as_deref().filter(|site| site.ends_with('/'))
    }

    /// The panel that is open in the tools drawer. Returns the logs panel only if the host page shows no other panel.
    pub fn open_panel(&self) -> Tab {
        if self.tab == Tab::Logs { self.panels.first_in_drawer() } else { self.tab }
    }

    /// The lazily loaded chunks of code that are needed to draw the panel `tab` and the drawer around it.
    pub(crate) fn needs_for(&self, tab: Tab) -> Vec<Need> {
        let is_catching = tab == Tab::Scenario && self.tool_view.scenario_tab == ScenarioTab::Catch;
        let own = tab.entry().pane.need().into_iter().chain(is_catching.then_some(Need::Part(Part::Catch)));
        let drawer = (tab != Tab::Logs).then_some(Views::Drawer);
        own.chain(Views::OF_TOOLS.into_iter().chain(drawer).map(Need::Views)).collect()
    }

    /// Whether a panel is open.
    pub fn is_open(&self, tab: Tab) -> bool {
        self.open_panel() == tab
    }

    /// Whether the event list is visible. If so, it shows the latest event, and the caption doesn't need to repeat that event.
    pub(crate) fn lists_events(&self, player: &Player) -> bool {
        self.is_open(Tab::Why) && self.visible(player).shows(Panel::Tab(Tab::Why))
    }

    /// Whether the *What happened* panel can list episodes, such as elections and requests. It can't during homework, because an episode's
    /// predicted outcome would reveal the answers. It also can't if the servers run the visitor's own Raft code, because such servers don't
    /// report the reasons for their decisions.
    pub(crate) fn offers_episodes(&self, player: &Player) -> bool {
        player.account().is_some() && !player.hides_forecasts() && !player.has_guests()
    }

    /// Opens the drawer with a panel, unless the host page hides that panel. A card in the panel's place closes, but the selection stays,
    /// because tools and keys use it.
    pub(crate) fn open_tab(&mut self, tab: Tab, player: &mut Player) {
        if self.choose_tab(tab) && tab != Tab::Logs {
            player.close_menu_or_card();
        }
    }

    /// Like `open_tab`, but leaves an open card alone. Returns false if the host page hides the panel.
    pub(crate) fn choose_tab(&mut self, tab: Tab) -> bool {
        let is_shown = self.panels.shows(Panel::Tab(tab));
        if is_shown {
            (self.tab, self.shows_tools) = (tab, true);
        }
        is_shown
    }

    /// Opens a panel and moves the focus to it, so that a screen reader announces it. Use this when the visitor hasn't clicked the
    /// panel's tab.
    pub(crate) fn enter_tab(&mut self, tab: Tab, player: &mut Player) {
        let before = (self.open_panel(), self.shows_tools);
        self.open_tab(tab, player);
        if (self.open_panel(), self.shows_tools) != before {
            self.focus(Focus::Panel);
        }
    }

    /// Whether the visitor can open the scenario editor, which shows a scenario's text and its errors.
    pub(crate) fn can_edit(&self) -> bool {
        self.panels.shows(Panel::Tab(Tab::Scenario)) && self.allowed.allows("show-text")
    }

    // ── Dialogs ──

    /// Whether a dialog is open. Nothing behind it can be used.
    pub fn has_any_dialog(&self) -> bool {
        self.dialog.is_some()
    }

    pub(crate) fn has_dialog(&self, name: &str) -> bool {
        self.dialog.is_some_and(|(open, _)| open == name)
    }

    /// Opens a dialog, replacing any dialog that is already open.
    pub(crate) fn open_dialog(&mut self, name: &'static str, player: &Player) {
        self.dialog = Some((name, player.notices.count()));
        self.focus(Focus::Dialog);
    }

    /// Closes the open dialog, removes the notices that were posted while it was open, and returns the focus to where it was before.
    pub(crate) fn close_dialog(&mut self, player: &mut Player) {
        if let Some((_, notice_count)) = self.dialog.take() {
            player.notices.drop_since(notice_count);
            self.focus(Focus::Back);
        }
    }

    /// The latest notice since the dialog was opened.
    pub(crate) fn notice_in_dialog<'a>(&self, player: &'a Player) -> Option<&'a Notice> {
        player.notices.since(self.dialog?.1)
    }

    // ── Sessions ──

    /// The session as text, for links, files and reloads.
    ///
    /// # Errors
    ///
    /// If the beginning of the run is no longer in memory.
    pub fn session(&self, player: &Player) -> Result<String, SessionError> {
        self.session_with(self.view(player), player)
    }

    /// The session as text, including the visitor's unfinished edits to a captioned figure.
    pub(crate) fn session_with_draft(
        &self,
        draft: &[String],
        player: &Player,
    ) -> Result<String, SessionError> {
        let mut view = self.view(player);
        view.extend_from_slice(draft);
        self.session_with(view, player)
    }

    /// The lines of a saved session that describe the view: the tools drawer, the library page and the playback speed. If the run simulates
    /// a planned deployment, the lines also give each server's region.
    pub(crate) fn view(&self, player: &Player) -> Vec<String> {
        let mut view = vec![format!("tab {}", self.tab.name()), format!("speed {}", player.speed())];
        match self.route(player) {
            route @ (Route::Library(_) | Route::Catch) => view.push(format!("at {}", route.path())),
            _ if player.scene == Scene::Frame && !self.shows_tools => view.push(WITHOUT_TOOLS.to_owned()),
            _ => {}
        }
        view.extend(self.filter.lines().chain(self.tool_view.lines()));
        view.extend(player.origin().regions().iter().map(|site| format!("site {site}")));
        view
    }

    /// The session as text, with these lines for the state of the view.
    pub(crate) fn session_with(
        &self,
        mut view: Vec<String>,
        player: &Player,
    ) -> Result<String, SessionError> {
        view.extend(self.filter.routine.then(|| "routine".to_owned()));
        player.session_with(view)
    }

    fn restore_view(&mut self, view: &[String], is_restore: bool, player: &mut Player) {
        self.filter.routine = view.iter().any(|line| line.split(' ').next() == Some("routine"));
        for name in view.iter().filter_map(|line| line.strip_prefix("tab ")) {
            // A shared session doesn't reopen the Scenario panel, so that the recipient sees the explanation instead of the
            // scenario's text.
            let is_for_all = |tab: &Tab| *tab != Tab::Compare && (is_restore || *tab != Tab::Scenario);
            let tab = Tab::ALL.iter().copied().find(|tab| tab.name() == name).filter(is_for_all);
            self.choose_tab(tab.unwrap_or(self.panels.first_tab()));
        }
        let regions: Vec<String> =
            view.iter().filter_map(|line| line.strip_prefix("site ")).map(short).collect();
        if !regions.is_empty() {
            player.set_origin(Origin::Plan { regions });
        }
        self.shows_tools = !view.iter().any(|line| line.starts_with("scene "));
        match view.iter().find_map(|line| Route::parse(line.strip_prefix("at ")?)) {
            Some(Route::Library(page)) => self.location.library_page = page,
            Some(Route::Catch) => self.tool_view.scenario_tab = ScenarioTab::Catch,
            _ => {}
        }
    }
}
