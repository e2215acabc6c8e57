//! A web worker (`www/element/program/background-worker.js`) for long jobs, such as experiments. A job is described by a string, which any
//! wasm instance can process piece by piece (`experiments::job`).
//!
//! If no worker is available, the main thread does the work in short pieces. This happens if the host page's security policy forbids
//! workers, or if the playground is a single-file build.

use std::cell::Cell;

use js_sys::{Date, Function};
use wasm_bindgen::closure::Closure;
use wasm_bindgen::prelude::wasm_bindgen;
use wasm_bindgen::{JsCast, JsValue};
use web_sys::{MessageEvent, Worker};

use super::download;
use crate::features::experiments;
use crate::features::prelude::*;
use crate::features::shared::part::DownloadError;
use crate::platform::panic::has_panicked;

thread_local! {
    /// The JavaScript function that creates a web worker.
    static CREATE_WORKER: Cell<Option<Function>> = const { Cell::new(None) };
}

/// Registers the JavaScript function that creates a web worker. That worker must pass its messages to [`work`].
#[wasm_bindgen]
pub fn set_worker(create: Function) {
    CREATE_WORKER.set(Some(create));
}

/// Does one piece of the work for a request; see [`job::work`](experiments::job::work).
///
/// # Errors
///
/// Fails if the code that the request needs can't be downloaded.
#[wasm_bindgen]
pub async fn work(request: String) -> Result<String, JsValue> {
    Ok(work_for(&request, IN_WORKER_MS).await?)
}

/// The time limit for one piece of work in the web worker. It is short, so that results arrive often and the charts grow smoothly. The
/// worker always finishes at least one simulation run, even if that takes longer.
const IN_WORKER_MS: f64 = 120.0;
/// On the main thread, a piece of work must fit between two animation frames.
const ON_PAGE_MS: f64 = 6.0;

async fn work_for(request: &str, ms: f64) -> Result<String, DownloadError> {
    download::load_all(Need::of_text(request)).await?;
    let (work, end) = (experiments::work().await?, Date::now() + ms);
    Ok(work(request, &|| end <= Date::now()))
}

/// A web worker, or its fallback on the main thread. Dropping it stops the work immediately.
pub(crate) struct BackgroundWorker {
    job: Rc<WorkerJob>,
    worker: Option<Worker>,
    _on_message: Closure<dyn Fn(MessageEvent)>,
    _on_error: Closure<dyn Fn()>,
}

/// What the worker is working on.
#[derive(Default)]
struct WorkerJob {
    on: Callback<Command>,
    number: Cell<u64>,
    request: Cell<Rc<str>>,
    since: Cell<f64>,
    /// Whether the work runs on the main thread, because the web worker is unavailable or has failed.
    runs_on_page: Cell<bool>,
}

impl BackgroundWorker {
    pub(crate) fn new(on: &Callback<Command>) -> BackgroundWorker {
        let job = Rc::new(WorkerJob { on: on.clone(), ..WorkerJob::default() });
        let create = CREATE_WORKER.take();
        CREATE_WORKER.set(create.clone());
        let created = create.and_then(|create| create.call0(&JsValue::NULL).ok());
        let worker = created.and_then(|worker| worker.dyn_into::<Worker>().ok());
        job.runs_on_page.set(worker.is_none());
        let (message_job, error_job) = (Rc::clone(&job), Rc::clone(&job));
        let on_message = Closure::new(move |event: MessageEvent| {
            message_job.answer(event.data().as_string().unwrap_or_default());
        });
        let on_error = Closure::new(move || {
            if !error_job.runs_on_page.replace(true) {
                error_job.work_on_page();
            }
        });
        if let Some(worker) = &worker {
            worker.set_onmessage(Some(on_message.as_ref().unchecked_ref()));
            worker.set_onerror(Some(on_error.as_ref().unchecked_ref()));
        }
        BackgroundWorker { job, worker, _on_message: on_message, _on_error: on_error }
    }

    pub(crate) fn request(&self, number: u64, text: String) {
        self.job.since.set(Date::now());
        let message = JsValue::from_str(&text);
        self.job.number.set(number);
        self.job.request.set(text.into());
        match &self.worker {
            // Posting a string cannot fail.
            Some(worker) if !self.job.runs_on_page.get() => _ = worker.post_message(&message),
            _ => self.job.work_on_page(),
        }
    }
}

impl Drop for BackgroundWorker {
    fn drop(&mut self) {
        if let Some(worker) = &self.worker {
            worker.terminate();
        }
    }
}

impl WorkerJob {
    fn answer(&self, answer: String) {
        if !has_panicked() {
            let (request, ms) = (self.number.get(), (Date::now() - self.since.get()) as u64);
            self.on.emit(Command::Experiments(experiments::Command::Answered(request, answer, ms)));
        }
    }

    /// Schedules the next piece of work on the main thread, with a timer.
    fn work_on_page(self: &Rc<WorkerJob>) {
        let job = Rc::downgrade(self);
        let callback = Closure::once_into_js(move || {
            // If the `BackgroundWorker` was dropped, nobody is waiting for the answer.
            if let Some(job) = job.upgrade()
                && !has_panicked()
            {
                let request = job.request.take();
                job.request.set(Rc::clone(&request));
                // `work_for` fails only if it can't download the code that the request needs. Ignore that error, because the panel that
                // made the request has already loaded this code.
                yew::platform::spawn_local(async move {
                    job.answer(work_for(&request, ON_PAGE_MS).await.unwrap_or_default())
                });
            }
        });
        if let Some(window) = crate::platform::window() {
            // Setting a timer cannot fail.
            let _ = window.set_timeout_with_callback(callback.unchecked_ref());
        }
    }
}
