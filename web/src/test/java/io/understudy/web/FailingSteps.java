package io.understudy.web;

import jakarta.annotation.Priority;
import jakarta.batch.api.Batchlet;
import jakarta.batch.runtime.context.JobContext;
import jakarta.batch.runtime.context.StepContext;
import jakarta.decorator.Decorator;
import jakarta.decorator.Delegate;
import jakarta.enterprise.inject.Any;
import jakarta.inject.Inject;
import jakarta.interceptor.Interceptor;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/** Makes chosen steps fail once, before they do anything. */
@Decorator
@Priority(Interceptor.Priority.APPLICATION)
public class FailingSteps implements Batchlet {

    /** As {@code job/step}. */
    public static final Set<String> NEXT = ConcurrentHashMap.newKeySet();

    @Inject @Delegate @Any private Batchlet batchlet;
    @Inject private JobContext job;
    @Inject private StepContext step;

    @Override
    public String process() throws Exception {
        if (NEXT.remove(job.getJobName() + "/" + step.getStepName())) {
            throw new IllegalStateException("the test fails this step");
        }
        return batchlet.process();
    }

    @Override
    public void stop() throws Exception {
        batchlet.stop();
    }
}
