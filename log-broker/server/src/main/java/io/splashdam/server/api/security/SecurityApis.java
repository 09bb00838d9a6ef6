package io.splashdam.server.api.security;

import io.splashdam.broker.Broker;
import io.splashdam.broker.access.Authorizer;
import io.splashdam.broker.cluster.ClusterImage;
import io.splashdam.broker.controller.Controller;
import io.splashdam.server.api.request.Routes;
import java.util.function.Supplier;
import org.apache.kafka.common.message.AlterClientQuotasRequestData;
import org.apache.kafka.common.message.AlterUserScramCredentialsRequestData;
import org.apache.kafka.common.message.CreateAclsRequestData;
import org.apache.kafka.common.message.DeleteAclsRequestData;
import org.apache.kafka.common.message.DescribeAclsRequestData;
import org.apache.kafka.common.message.DescribeClientQuotasRequestData;
import org.apache.kafka.common.message.DescribeUserScramCredentialsRequestData;
import org.apache.kafka.common.protocol.ApiMessage;

/** Lists the APIs for ACLs, users and quotas. */
public final class SecurityApis {
    private SecurityApis() {}

    public static void addTo(Routes routes, Broker broker) {
        Supplier<ClusterImage> images = broker::image;
        Authorizer authorizer = broker.authorizer();
        Controller controller = broker.controller();
        routes.add(17, ApiMessage.class, new UnexpectedSasl());
        routes.add(29, DescribeAclsRequestData.class, new DescribeAcls(images, authorizer));
        routes.add(30, CreateAclsRequestData.class, new CreateAcls(broker.securityChanges(), authorizer));
        routes.add(31, DeleteAclsRequestData.class, new DeleteAcls(controller, authorizer));
        routes.add(36, ApiMessage.class, new UnexpectedSasl());
        routes.add(48, DescribeClientQuotasRequestData.class, new DescribeClientQuotas(images));
        routes.add(49, AlterClientQuotasRequestData.class, new AlterClientQuotas(broker.securityChanges()));
        routes.add(50, DescribeUserScramCredentialsRequestData.class, new DescribeUserScramCredentials(images));
        routes.add(
                51,
                AlterUserScramCredentialsRequestData.class,
                new AlterUserScramCredentials(broker.securityChanges()));
    }
}
