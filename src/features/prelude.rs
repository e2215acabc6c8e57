//! The imports that most features need.

pub(crate) use std::rc::Rc;

pub(crate) use experiment::Experiment;
pub(crate) use language::{lesson_line, tr, translatable, translated};
pub(crate) use player::{Player, PlayerEvent, Scene, Selected, Unavailable};
pub(crate) use raft::{Duration, ServerId, ServerSet, Time};
pub(crate) use sim::{Host, Moment, World};
pub(crate) use yew::prelude::*;

pub(crate) use super::shared::availability::Availability;
pub(crate) use super::shared::command::CommandHandler;
pub(in crate::features) use super::shared::command::commands;
pub(crate) use super::shared::context::{FeatureContext, ViewContext};
pub(crate) use super::shared::draw::{button, click};
pub(crate) use super::shared::feature::Feature;
pub(crate) use super::shared::library_page::LibraryPage;
pub(crate) use super::shared::mode::{Mode, Phase};
pub(crate) use super::shared::need::Need;
pub(crate) use super::shared::pane::{Follows, Pane, PanelEntry};
pub(crate) use super::shared::panels::{Panel, ScenarioTab};
pub(crate) use super::shared::route::Route;
pub(crate) use super::shared::screen::{Detail, Screen};
pub(crate) use super::shared::views::Views;
pub(crate) use super::{Command, LazyFeature, Part, Tab};
pub(crate) use crate::effect::{Focus, SideEffect};
pub(crate) use crate::text;
